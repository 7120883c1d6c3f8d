"""The other ways to say a command that changes state. Each only leads to the exact command, for the user to confirm."""

from collections.abc import Sequence
from dataclasses import dataclass

from bot.adapters.slack.grammar.phrase import Phrase


@dataclass(frozen=True, slots=True)
class Paraphrase:
    """`command` is a template for the values of the phrase.

    `{values}` stands for all of them as `NAME=VALUE`, and `{params}` for those that were typed that way. `{because}` is
    the reason with its keyword, if there is one.
    """

    command: str
    phrase: Phrase

    @property
    def name(self) -> str:
        return self.command.split()[0]


_HOST_NOUNS = "hosts|nodes|servers|machines|boxes"
_TARGETS = (
    "host|node? <target>",
    "both? <target:host_list>",
    "<target:all_hosts>",
    f"all? of? the|our? <target:group> {_HOST_NOUNS}|group",
    f"all the? {_HOST_NOUNS} in the? <target:group> group?",
    "all of? <target:group>",
    "every|each <target:group> host|node|server|machine|box",
)


def _after(prepositions: str) -> tuple[str, ...]:
    """The ways to name hosts after one of these words."""
    return (
        *(f"only|just? {prepositions} {target} only?" for target in _TARGETS),
        "everywhere target=all",
        "except|excluding|but|but-not|not on|for? <excluded:target>|<excluded:host_list>",
    )


_ON = (*_after("on|for|across"), "in <target:group>")
_ON_OR_BARE = (*_ON, "<target:hosts>")
_THE = "the|a|an|our|my?"

_SET = "set|change|raise|increase|bump|bump-up|lower|reduce|decrease|shorten|adjust|tune|update|put|make"
_SYSCTL = "sysctl|kernel-parameter|kernel-setting"
_SYSCTL_PARTS = (
    *_ON_OR_BARE,
    "<param>",
    "in|inside the? pod|container|namespace|netns <netns:word>",
    "in|inside the <netns:word> pod|container|namespace|netns",
    "permanently|persistently|and-persist-it|and-make-it-permanent|and-make-it-persistent persist=true",
)
_NEW_VALUE = ("up|down? to <value:numbers>", "from <previous:numbers> to <value:numbers>")

_TIMEOUT = "timeout|timeouts"
_TIMEOUT_NAMES = {"tcp": "tcp", "tcpfin": "tcpfin|tcp-fin|fin|fin-wait|fin_wait", "udp": "udp"}
_TIMEOUT_VALUES = (
    "to? <tcp:seconds> <tcpfin:seconds> <udp:seconds>",
    *(f"and|to? {words} {_TIMEOUT}? to? <{name}:seconds>" for name, words in _TIMEOUT_NAMES.items()),
    "to? <param>",
)

_PRUNE = "prune|remove|delete|drop|evict|purge|clean-up|get-rid-of|take-out"
_REAL_SERVER = "real-server|real-servers|realserver|backend|backends|rs"
_POOL = "the? ipvs|pool|ipvs-pool|ipvs-table|rotation|load-balancer"
_PRUNE_PARTS = (
    *_after("on|from"),
    f"from|out-of {_POOL}",
    "from|out-of|behind the? service|virtual-service|vip? <service:endpoint>",
)

_RESTART = "restart|bounce|recycle"
_RUN = "run|execute|launch|trigger"
_MUTE = "silence|mute|snooze|suppress|quiet"
_ALERTS = "alerts|alerting|alarms|notifications|warnings|pages|paging"
_SILENCE = "silence {target} {finding} for {duration} because {reason}"
_SILENCE_PARTS = (*_after("on|for|about|from"), "for the-next? <duration>")
_ROLL_BACK = "rollback|roll-back|undo|revert|back-out"
_ROLLBACK = "rollback {target} {last} {about} {because}"
_LAST = "last|latest|most-recent last=last"
_KILL_SWITCH = "kill-switch|killswitch"
_ROUTE_PARTS = (*_ON, "via|through <via:address>", "dev <dev:interface>")


def _request(command: str, action: str = "") -> str:
    return f"{command} {{target}} {action} {{values}} {{because}}"


def _list(command: str, starts: Sequence[str], parts: Sequence[str] = ()) -> list[Paraphrase]:
    return [Paraphrase(command, Phrase(start, parts)) for start in starts]


PARAPHRASES: Sequence[Paraphrase] = (
    *_list(
        _request("set"),
        [
            f"{_SET} {_THE} {_SYSCTL}? <target:hosts>? <key> {_SYSCTL}|value|limit?",
            f"set {_THE} {_SYSCTL}? <target:hosts>? <key> <value:numbers>",
            f"{_SET} the? conntrack-table bigger|larger? key=net.netfilter.nf_conntrack_max",
            f"{_SET} {_THE} {_SYSCTL}",
        ],
        (*_SYSCTL_PARTS, *_NEW_VALUE),
    ),
    *_list(
        _request("set"),
        [
            f"{_SET}|apply? {_THE} {_SYSCTL}? -w? <target:hosts>? <param:setting>",
            "<key> to <value:numbers>",
            "enable|turn-on <key> value=1",
            "disable|turn-off <key> value=0",
            "turn <key> on value=1 on <target>",
            "turn <key> off value=0",
        ],
        _SYSCTL_PARTS,
    ),
    *(
        Paraphrase(
            _request("timeouts"),
            Phrase(start, (*_ON_OR_BARE, f"to <{name}:seconds>", f"from <previous:seconds> to <{name}:seconds>")),
        )
        for name, words in _TIMEOUT_NAMES.items()
        for start in (f"{_SET}|drop the? ipvs {words} {_TIMEOUT}?", f"{_SET} the? {words} {_TIMEOUT}? for|in? ipvs")
    ),
    *_list(
        _request("timeouts"),
        [f"{_SET} the? ipvs|lvs {_TIMEOUT}?", f"{_SET} the? timeouts", "timeouts <target>", "ipvsadm --set"],
        (*_ON_OR_BARE, *_TIMEOUT_VALUES),
    ),
    *_list(_request("timeouts"), [f"{_SET} the? tcpfin {_TIMEOUT}?"], (*_ON_OR_BARE, "to <tcpfin:seconds>")),
    *_list(
        _request("prune"),
        [
            f"{_PRUNE} {_THE} dead|stale? ipvs? {_REAL_SERVER} <real_server:endpoint>?",
            f"{_PRUNE} {_THE} dead|stale server|servers <real_server:endpoint>?",
            f"{_PRUNE}|take <real_server:endpoint> from|out-of {_POOL}",
            f"{_PRUNE}|take <real_server:endpoint> from|out-of the? service|virtual-service|vip? <service:endpoint>",
            "remove|evict <real_server:endpoint> from <target>",
            f"prune <target> service <service:endpoint> server|{_REAL_SERVER} <real_server:endpoint>",
            "prune <real_server:endpoint>|ipvs?",
        ],
        _PRUNE_PARTS,
    ),
    *_list(
        _request("propose", "container.restart"),
        [f"{_RESTART} the? <container:word> container", f"{_RESTART} the? container <container:word>?"],
        _ON,
    ),
    *_list(
        _request("restart"),
        [
            f"sudo? systemctl? {_RESTART} the? <target:hosts>? <unit:name>",
            f"{_RESTART} the? <unit:word> service|daemon|unit",
            f"{_RESTART} {_THE} service|unit <unit:word>?",
            "kick <unit:name> on <target>",
            "give <unit:name> a restart",
            "restart|bounce it",
            "restart",
        ],
        _ON_OR_BARE,
    ),
    *_list(
        _request("propose", "service.reload"),
        ["sudo? systemctl? reload the? <target:hosts>? <unit:name> service|config?"],
        _ON_OR_BARE,
    ),
    *_list(
        _request("script"),
        [f"{_RUN} {_THE} <script:word> script", f"{_RUN} {_THE} declared? script <script:word>?"],
        (*_ON, "with|and? <param>"),
    ),
    *_list(_request("propose", "route.add"), ["add|create? a? route to|for? <to:network>"], _ROUTE_PARTS),
    *_list(_request("propose", "route.add"), ["add|create a? default-route to=0.0.0.0/0"], _ROUTE_PARTS),
    *_list(_request("propose", "route.delete"), ["delete|remove the? route to|for? <to:network>"], _ON),
    *_list(
        _request("propose", "route.replace"),
        [
            "set|change|replace|point the? default-route|default-gateway to=0.0.0.0/0",
            "change|replace the? route to|for? <to:network>",
        ],
        (*_ROUTE_PARTS, "to <via:address>"),
    ),
    *_list(
        _request("propose", "link.set"),
        [f"{_SET} the? <dev:interface>? mtu attribute=mtu <value:number>?"],
        (*_ON, "on|of|for <dev:interface>", "to <value:number>"),
    ),
    *_list(_request("propose", "process.terminate"), ["kill|terminate process|pid <pid:number>"], _ON),
    *_list(
        _request("propose", "module.load"),
        ["modprobe|load-module <module:word>", "load the? <module:word> module"],
        _ON,
    ),
    *_list(_request("propose"), ["propose|request|make a|any-other change"], _ON),
    *_list(
        _SILENCE,
        [
            f"{_MUTE} all? the? <finding>? {_ALERTS}",
            f"stop|pause|disable|turn-off all? the? <finding>? {_ALERTS}",
            f"{_MUTE} the? <finding>",
            f"{_MUTE} this|it",
            f"{_MUTE} everything on|for <target>",
            f"{_MUTE} everything target=all",
            f"{_MUTE} <target:hosts> <finding>? {_ALERTS}?",
            *(f"{_MUTE} {target}" for target in _TARGETS),
        ],
        _SILENCE_PARTS,
    ),
    *_list("unsilence {id}", ["unsilence|unmute|unsnooze <id:silence_id>"]),
    *_list("unsilence {id}", ["end|remove|cancel|delete|lift the? silence|mute <id:silence_id>"]),
    *_list("unexpect {id}", ["unexpect <id:silence_id>", "remove|delete the? expected finding? <id:silence_id>"]),
    *_list(
        "expect {target} {finding} {params} because {reason}",
        ["mark|accept <finding>"],
        (*_ON, "<param>", "as expected|normal|known"),
    ),
    *_list(
        "sweep {sweep} now",
        [f"{_RUN}|start|kick-off the? <sweep> sweep", f"{_RUN}|start|kick-off the? sweep <sweep>", "sweep <sweep> now"],
    ),
    *_list(
        "sweep {sweep} pause {duration} because {reason}",
        [
            "pause|suspend the? <sweep> sweep for? the-next? <duration>",
            "pause|suspend the? sweep <sweep> for? the-next? <duration>",
        ],
    ),
    *_list(
        "sweep {sweep} resume",
        [
            "resume|unpause the? <sweep> sweep",
            "resume|unpause the? sweep <sweep>",
            "sweep <sweep> resume",
            "turn the? <sweep> sweep back-on",
        ],
    ),
    *_list(
        "halt because {reason}",
        [
            "halt|stop|freeze|pause|block all? changes",
            "halt|stop|freeze everything",
            "halt all?",
            "emergency-stop",
            f"hit|pull|set|activate|engage|enable|turn-on the? {_KILL_SWITCH}",
        ],
    ),
    *_list(
        "resume",
        [
            "resume|unhalt|unfreeze all? changes?",
            "allow|re-enable all? changes again?",
            "turn changes back-on",
            f"clear|lift|release|disable|turn-off the? {_KILL_SWITCH}|halt|freeze",
        ],
    ),
    *_list(
        _ROLLBACK,
        [
            f"{_ROLL_BACK} <target:logged_target>?",
            f"{_ROLL_BACK} change <target:logged_target>",
            f"{_ROLL_BACK} it|that|this|a-change",
            "roll it|that|this back",
            f"{_ROLL_BACK} the|that|this? <about:subject>? change|fix",
            f"{_ROLL_BACK} the? {_LAST} <about:subject>? change|fix",
            f"{_ROLL_BACK} the? <about:subject> restart?",
        ],
        _ON,
    ),
)
"""The first one that matches applies."""
