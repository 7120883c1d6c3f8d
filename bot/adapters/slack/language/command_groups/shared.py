"""The arguments and keywords that commands of several groups share."""

from bot.adapters.slack.language import syntax
from bot.adapters.slack.language.command_spec import Arguments
from bot.adapters.slack.language.phrasing import collectors
from bot.adapters.slack.language.syntax import TargetSyntax

NO_ARGUMENTS = Arguments("", syntax.parse_nothing, collectors.collect_nothing)
TARGET_FILTER = Arguments("[TARGET]", TargetSyntax(required=False), collectors.collect_filter)
RESTART = "restart|bounce|recycle|kick|cycle"
ROLL_BACK = "rollback|roll-back|roll|undo|revert|reverse|back-out|put-back|put-it-back|change-it-back"
