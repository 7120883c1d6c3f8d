"""The other ways to say a command that changes state. Each only leads to the exact command, for the user to confirm."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from bot.adapters.slack.language.grammar.change_syntax import SYNTAX
from bot.adapters.slack.language.grammar.phrase import Phrase


@dataclass(frozen=True, slots=True)
class Paraphrase:
    """`command` is a template for the values of the phrase.

    `{values}` stands for all of them as `NAME=VALUE`, and `{params}` for those that were typed that way. `{because}` is
    the reason with its keyword, if there is one. An empty value, as in `it unit=`, is looked up with `REFERENTS`.
    """

    command: str
    phrase: Phrase
    has_verb: bool = True
    """Whether it is an imperative. Without one, the same words could be a part of any sentence."""
    needs_values: bool = False
    """Whether it applies only with a value besides the target: "timeouts on web-1" is a complaint."""

    @property
    def name(self) -> str:
        return self.command.split()[0]


REFERENTS: Mapping[str, Sequence[str]] = {
    "target": ("on <target:host_list>", "<target:host_list>"),
    "director": ("on <target:host>", "<target:host> still? has|lists|sends|routes"),  # others may be the real server
    "key": ("<key>", "<key:loose_key>"),
    "service": ("from|in|behind|vip|service <service>",),
    "real_server": ("<real_server:endpoint>",),
    "unit": (
        "<unit:name> on <target:host_list>",
        "<unit:name> is|was|has|keeps|looks|seems|stuck|hung|wedged|died|crashed|config",
    ),
}
"""How the words around a command can name a value that it lacks. The first pattern that occurs applies."""

_COURTESY = (
    "please|pls|plz|thanks|thx|ty|thank-you|cheers|for-me|for-us|now|right-now|right-away|asap|immediately",
    "when|if you can|could|get-a-chance|get-a-sec|have-a-sec|have-a-moment",
    "if possible",
    "can|could|will|would you",
    "real-quick|quickly|again|there|too|as-well|as-soon-as-possible|urgently",
    "for|per|re|see|ref? ticket|incident? <remark:ticket>",
)
_HOST_NOUNS = "hosts|nodes|servers|machines|boxes"
_TARGETS = (
    "host|node|server? <target>",
    "the <target:host> host|node|server|box|machine|director|load-balancer",
    "both <target:host_list>",
    "<target:all_hosts>",
    f"all|both? of? the|our? whole|entire? <target:group> {_HOST_NOUNS}|group|tier|fleet|pool",
    f"all the? {_HOST_NOUNS} in the? <target:group> group?",
    f"all? the? {_HOST_NOUNS} with|matching|labeled|labelled <target:group>",
    "all of? <target:group>",
    "every|each <target:group> host|node|server|machine|box",
)


def _after(prepositions: str) -> tuple[str, ...]:
    """The ways to name hosts after one of these words."""
    return (
        *(f"only|just? {prepositions} {target} only?" for target in _TARGETS),
        "everywhere target=all",
        "except|excluding|but|but-not|not on|for? <excluded:target>",
    )


_ON = (*_after("on|for|across|at|@"), "in <target>")
_ON_OR_BARE = (*_ON, "<target:hosts>")
_THE = "the|a|an|our|my|that|this?"
_SHELL = "run|execute? sudo?"
_TO = "to|->|→"
_WANT = "i|we? need|want|get|have|i'd-like|we'd-like|request"
_NEEDS = "needs|need|needs-to|has-to|should|must|could-use"
_IN_NAMESPACE = (
    "in|inside|for the? network? pod|container|namespace|netns|ns <netns:namespace> only?",
    "in|inside|for the <netns:namespace> network? pod|container|namespace|netns only?",
    "netns|namespace <netns:namespace>",
)
_NAMESPACE_FIRST = "in|inside pod|container|namespace|netns <netns:namespace> on? <target>? please|pls?"

_SET = (
    "set|change|raise|increase|bump|bump-up|up|boost|crank|crank-up|lift|grow|widen|expand|extend|push|bring|lower|"
    "reduce|decrease|drop|cut|shrink|shorten|adjust|tune|tweak|update|configure|switch|flip|put|make"
)
_WAS_SET = "set|changed|raised|increased|bumped|upped|lowered|reduced|decreased"
_SYSCTL = "sysctl|kernel-parameter|kernel-setting"
_KEY = f"{_THE} value-of|size-of? {_SYSCTL}? <target:hosts>? <key:loose_key> {_SYSCTL}|value|limit|setting|size?"
_SYSCTL_PARTS = (
    *_ON_OR_BARE,
    *_IN_NAMESPACE,
    "<param>",
    "and? permanently|persistently|permanent|persistent|persist|persist-it|persisted persist=true",
    "and? make it permanent|persistent persist=true",
)
_NEW_VALUE = (
    f"up|down|back? {_TO}|at? <value:quantity>",
    f"from? <previous:quantity> up|down? {_TO} <value:quantity>",
    f"{_TO} <value:quantity> up|down? from <previous:quantity>",
    f"{_TO} on|enabled value=1",
    f"{_TO} off|disabled|zero value=0",
    f"{_TO} <value:choice>",
)

_IPVS = "ipvs|lvs|ipvsadm"
_TIMEOUT = "timeout|timeouts"
_TIMEOUT_NAMES = {
    "tcp": "tcp|tcp-idle|tcp-established|established|tcp-session",
    "tcpfin": "tcpfin|tcp-fin|tcp_fin|fin|fin-wait|fin_wait|tcp-fin-wait",
    "udp": "udp",
}
_TIMEOUT_PARTS = (*_ON_OR_BARE, *_IN_NAMESPACE, f"for|in {_IPVS}")
_TIMEOUT_VALUES = (
    f"{_TO}? <tcp:seconds> <tcpfin:seconds> <udp:seconds>",
    *(f"and|for|{_TO}? the? {words} {_TIMEOUT}? {_TO}? <{name}:seconds>" for name, words in _TIMEOUT_NAMES.items()),
    *(f"and|{_TO}? <{name}:seconds> for {words}" for name, words in _TIMEOUT_NAMES.items()),
    f"and|{_TO}? <param>",
)

_PRUNE = "prune|remove|delete|drop|evict|purge|clean|clean-up|clean-out|clear|clear-out|get-rid-of|kick|kick-out|yank"
_STALE = "dead|stale|old|gone|leftover|orphaned|broken|bad|failed"
_REAL_SERVER = "real-server|real-servers|realserver|backend|backends|rs"
_SERVER_NOUN = f"{_REAL_SERVER}|server|servers|entry|entries|endpoint|member|pod|destination"
_SERVER = f"{_THE} {_STALE}? {_IPVS}? {_SERVER_NOUN}? <real_server:endpoint> {_SERVER_NOUN}?"
_POOL = f"the? <target:host>? {_IPVS}|pool|ipvs-pool|ipvs-table|table|rotation|load-balancer|lb|vip|service"
_SERVICE = "the? <target:host>? ipvs? service|virtual-service|virtual-server|vip|pool? <service> service|vip|pool?"
_SERVER_PARTS = (
    *_after("on|from|off|at|in"),
    *_IN_NAMESPACE,
    "<target:host>",
    "<param>",
    f"from|out-of|off|in {_POOL}",
    f"from|out-of|off|behind|in|on|for|under|of {_SERVICE}",
    "service|virtual-service|vip <service>",
    f"{_SERVER_NOUN} <real_server:endpoint>",
)
_IT = ("it|that|this service= real_server=", f"it|that|this real_server= from|out-of|in {_SERVICE}")

_DRAIN = "drain|depool|de-pool|cordon|quiesce"
_ROTATION = "the? rotation|service|pool|ipvs-pool|load-balancer|lb|load-balancing"
_SERVER_OR_HOST = f"{_THE} {_IPVS}? {_SERVER_NOUN}? <real_server:endpoint>|<real_server:host> {_SERVER_NOUN}?"
_DRAIN_PARTS = (*_SERVER_PARTS, f"and? set? its? weight {_TO}? 0|zero", "gracefully")

_RESTART = "restart|bounce|recycle|cycle"
_UNIT = "the? <target:hosts>? <unit:name> service|daemon|unit|process?"
_RUN = "run|execute|launch|trigger|kick-off|fire"
_MUTE = "silence|mute|snooze|suppress|quiet"
_ALERTS = "alerts|alerting|alarms|notifications|warnings|pages|paging"
_SILENCE = "silence {target} {finding} {params} for {duration} because {reason}"
_SILENCE_PARTS = (*_after("on|for|about|from"), "for? the-next? <duration>", "<param>")
_ROLL_BACK = "rollback|roll-back|undo|revert|back-out"
_ROLLBACK = "rollback {target} {last} {about} {because}"
_LAST = "last|latest|most-recent last=last"
_KILL_SWITCH = "kill-switch|killswitch"
_ROUTE_PARTS = (*_ON, *_IN_NAMESPACE, "via|through gateway? <via:address>", "dev|on <dev:interface>", "<param>")


def _request(command: str, action: str = "") -> str:
    return f"{command} {{target}} {action} {{values}} {{because}}"


def _list(
    command: str, starts: Sequence[str], parts: Sequence[str] = (), *, has_verb: bool = True, needs_values: bool = False
) -> list[Paraphrase]:
    """Each phrase also allows courtesy, a ticket, and hosts before the verb: "on web-1, restart nginx"."""
    prefix = "on|on-both|ssh? <target:hosts>? please|pls? " if "{target}" in command else ""
    return [
        Paraphrase(command, Phrase(prefix + start, (*parts, *_COURTESY)), has_verb, needs_values) for start in starts
    ]


def _list_exact(name: str, action: str) -> list[Paraphrase]:
    """The exact syntax, which can have a reason without "because" too."""
    command = "propose {target} {action} {params} {because}" if name == "propose" else _request(name)
    return [
        Paraphrase(command, Phrase(f"{name} {phrase.start}", (*phrase.parts, *_COURTESY)), needs_values=True)
        for phrase in SYNTAX[action]
    ]


PARAPHRASES: Sequence[Paraphrase] = (
    *_list(
        _request("set"),
        [
            f"{_SET} … {_KEY}",
            f"{_SET} on <target> {_KEY}",
            f"{_NAMESPACE_FIRST} {_SET} {_KEY}",
            f"double|triple|halve {_KEY} on? <target>? {_TO} <value:quantity>",
            "give <target:hosts> a|an <key:loose_key> of <value:quantity>",
            f"{_SET} the? conntrack-table bigger|larger key=net.netfilter.nf_conntrack_max",
            f"{_SET} {_THE} {_SYSCTL}",
            f"{_SET} it|that key= up|down? {_TO} <value:quantity>",
        ],
        (*_SYSCTL_PARTS, *_NEW_VALUE),
    ),
    *_list(
        _request("set"),
        [
            f"{_SET}|apply {_THE} {_SYSCTL}? <target:hosts>? <param:setting>",
            f"{_SHELL} sysctl -w? <target:hosts>? <param:setting>",
            f"{_NAMESPACE_FIRST} {_SET} {_SYSCTL}? <param:setting>",
            f"enable|turn-on|switch-on {_KEY} value=1",
            f"disable|turn-off|switch-off {_KEY} value=0",
            f"turn|switch {_KEY} back? on value=1 on|for <target>",
            f"turn|switch {_KEY} off value=0",
        ],
        _SYSCTL_PARTS,
    ),
    *_list(
        _request("set"),
        [
            f"{_WANT}? {_SYSCTL}? <param:setting>",
            f"{_WANT} {_KEY} on? <target>? {_WAS_SET}? up|down? {_TO}|at|of <value:quantity>",
            f"{_WANT} {_KEY} on? <target>? enabled|turned-on value=1",
            f"{_KEY} on? <target>? {_TO} <value:quantity>",
            f"{_KEY} on? <target>? <previous:quantity> {_TO} <value:quantity>",
            f"{_KEY} on? <target>? {_NEEDS} be|go|bumping|raising? {_WAS_SET}? up|down? {_TO}|at? <value:quantity>",
            f"{_NEEDS} {_KEY} {_WAS_SET}? {_TO}|at|of? <value:quantity>",
            f"all|both? {_NEEDS} <param:setting>",
            "<key> <value:quantity> on? <target>? please|pls|plz",
        ],
        _SYSCTL_PARTS,
        has_verb=False,
    ),
    *(
        paraphrase
        for name, words in _TIMEOUT_NAMES.items()
        for paraphrase in _list(
            _request("timeouts"),
            [
                f"{_SET} … the? <target:hosts>? {_IPVS} … {words} … {_TIMEOUT}?",
                f"{_SET} the? <target:hosts>? {words} {_IPVS} {_TIMEOUT}?",
                f"{_SET} the? <target:hosts>? {words} {_TIMEOUT}? for|in {_IPVS}",
                f"{_SET} the? <target:hosts>? {words} … {_TIMEOUT}",
            ],
            (
                *_TIMEOUT_PARTS,
                f"up|down? {_TO}? <{name}:seconds>",
                f"from? <previous:seconds> up|down? {_TO} <{name}:seconds>",
            ),
        )
    ),
    *_list(
        _request("timeouts"),
        [
            f"{_SET} … the? <target:hosts>? {_IPVS} … {_TIMEOUT}?",
            f"{_SET} <target:hosts>? <param:timeout>",
            *(
                f"{_SET} the? {_IPVS}? {words} {_TIMEOUT} on? <target>? {_TO} <{name}:seconds>"
                for name, words in _TIMEOUT_NAMES.items()
            ),
            f"{_SET} the? <target:hosts>? timeouts",
            "timeouts <target>",
            f"{_SHELL} ipvsadm --set",
        ],
        (*_TIMEOUT_PARTS, *_TIMEOUT_VALUES),
    ),
    *_list(
        _request("timeouts"),
        [f"{_WANT}? the? {_IPVS} timeouts on? <target>? {_TO} <tcp:seconds> <tcpfin:seconds> <udp:seconds>"],
        _TIMEOUT_PARTS,
        has_verb=False,
    ),
    *_list(_request("timeouts"), [f"{_SET} the? tcpfin"], (*_TIMEOUT_PARTS, f"{_TO}? <tcpfin:seconds>")),
    *(
        paraphrase
        for name, words in _TIMEOUT_NAMES.items()
        for paraphrase in _list(
            _request("timeouts"),
            [
                f"{_WANT}? the? {_IPVS} {words} {_TIMEOUT}? on? <target>? {_WAS_SET}|down? {_TO}|at <{name}:seconds>",
                f"the? {_IPVS} {words} {_TIMEOUT}? on? <target>? {_NEEDS} be|go {_WAS_SET}? {_TO}? <{name}:seconds>",
                f"{_IPVS}? {words} {_TIMEOUT} on? <target>? {_TO}? <{name}:seconds> on? <target>? please|pls|plz",
            ],
            _TIMEOUT_PARTS,
            has_verb=False,
        )
    ),
    *_list(
        _request("drain"),
        [
            f"gracefully? {_DRAIN} {_THE} {_IPVS}? {_REAL_SERVER}",
            f"gracefully? {_DRAIN} {_SERVER_OR_HOST}",
            f"{_DRAIN} <target:host> <real_server:endpoint>",
            f"{_DRAIN} <target:host> <service> <real_server:host>",
            f"{_DRAIN}|move|shift|take the? traffic|connections from|off|off-of|away-from|to {_SERVER_OR_HOST}",
            f"take|pull|move {_SERVER_OR_HOST} on? <target>? out-of|from|off {_ROTATION}",
            f"take|pull|move {_SERVER_OR_HOST} out-of|from|off {_SERVICE}",
            f"take|pull {_THE} {_SERVER_NOUN}? <real_server:endpoint> out|offline",
            f"take-out|pull|disable {_THE} {_IPVS}? {_SERVER_NOUN}? <real_server:endpoint>",
            f"{_PRUNE} {_SERVER_OR_HOST} from|out-of rotation",
            f"put {_SERVER_OR_HOST} in|into maintenance mode? on <target>",
            f"put {_SERVER} in|into maintenance mode?",
            f"stop sending|routing? new? traffic|connections|requests|clients to {_SERVER_OR_HOST}",
            f"set|drop|lower|change the? weight of|for|on {_SERVER_OR_HOST} on? <target>? {_TO} 0|zero",
            f"set|drop|lower|change {_SERVER} {_TO}? weight {_TO}? 0|zero",
            f"set? weight {_TO}? 0|zero for|on {_SERVER}",
            f"{_SHELL} ipvsadm -e -t <service> -r <real_server:endpoint> -w 0",
            f"zero|zero-out the? weight of|for|on {_SERVER_OR_HOST}",
            f"{_DRAIN} it|that|this service= real_server=",
            f"{_DRAIN} it|that|this real_server= from|out-of|in {_SERVICE}",
            f"take|pull it|that|this service= real_server= out-of|from {_ROTATION}",
            f"take|pull it|that|this real_server= out-of|from {_SERVICE}",
        ],
        _DRAIN_PARTS,
    ),
    *_list(
        _request("drain"),
        [
            f"{_WANT} {_SERVER_OR_HOST} drained|out-of-rotation|taken-out-of-rotation",
            f"{_SERVER_OR_HOST} {_NEEDS} be|come? drained|draining|out-of-rotation|taken-out-of-rotation",
        ],
        _DRAIN_PARTS,
        has_verb=False,
    ),
    *_list(
        _request("prune"),
        [
            f"{_PRUNE} {_THE} {_STALE}? {_IPVS}? {_REAL_SERVER}",
            f"{_PRUNE} {_THE} {_STALE} {_IPVS}? server|servers",
            f"{_PRUNE} {_THE} {_STALE}? {_IPVS} {_SERVER_NOUN}",
            f"{_PRUNE} <target:host>? {_SERVER}",
            f"{_PRUNE} <real_server:host> from|out-of {_POOL}",
            f"take|pull {_SERVER} out-of|from {_IPVS}|the-ipvs-table",
            f"take-out {_THE} {_STALE} {_SERVER_NOUN}? <real_server:endpoint>",
            f"take|pull {_THE} {_STALE} {_SERVER_NOUN}? <real_server:endpoint> out?",
            f"{_SHELL} ipvsadm -d -t <service> -r <real_server:endpoint>",
            "prune ipvs?",
        ],
        _SERVER_PARTS,
    ),
    *_list(_request("prune"), [f"{_PRUNE} {it}" for it in _IT], _SERVER_PARTS, needs_values=True),
    *_list(
        _request("prune"),
        [f"{_WANT} {_SERVER} pruned|removed", f"{_SERVER} {_NEEDS} be? pruned|removed|pruning|removing"],
        _SERVER_PARTS,
        has_verb=False,
    ),
    *_list(
        _request("propose", "container.restart"),
        [
            f"{_RESTART} the? <container:word> container",
            f"{_RESTART} the? container <container:word>?",
            f"{_SHELL} docker|podman restart <container:word>",
        ],
        _ON,
    ),
    *_list(
        _request("restart"),
        [
            f"sudo? {_RESTART} {_UNIT}",
            f"{_SHELL} systemctl restart {_UNIT}",
            f"{_RESTART} the? <unit:word> service|daemon|unit",
            f"{_RESTART} {_THE} service|unit <unit:word>?",
            f"{_SHELL} service <unit:word> restart",
            f"kick {_UNIT} on <target>",
            f"give {_UNIT} on? <target>? a quick? restart|bounce|kick",
            f"do a quick? restart|bounce of {_UNIT}",
            f"{_RESTART}|kick it unit=",
            "give it unit= a quick? restart|bounce|kick",
            "restart unit=",
        ],
        _ON_OR_BARE,
    ),
    *_list(
        _request("restart"),
        [
            f"{_WANT} {_UNIT} on? <target>? restarted|bounced",
            f"{_WANT}|requesting? a restart|bounce of|for {_UNIT}",
            f"{_WANT}|do|{_NEEDS} a|an? <unit:name> restart|bounce",
            f"{_UNIT} on? <target>? {_NEEDS} a|be? restart|restarting|restarted|bounce|bouncing|bounced|kick",
            f"it? unit= {_NEEDS} a|be? restart|restarting|restarted|bounce|kick",
            f"restart|bounce of {_UNIT} on? <target>? please|pls|plz",
            "<unit:name> restart on? <target>? please|pls|plz|needed|required",
        ],
        _ON_OR_BARE,
        has_verb=False,
    ),
    *_list(
        _request("propose", "service.reload"),
        [
            f"{_SHELL} systemctl? reload {_UNIT} config?",
            f"{_SHELL} service <unit:word> reload",
            f"{_SHELL} nginx -s reload unit=nginx",
            f"do? a? quick|graceful? reload of {_UNIT} on? <target>? please|pls",
            f"gracefully reload {_UNIT}",
            "reload it unit=",
        ],
        _ON_OR_BARE,
    ),
    *_list(
        _request("propose", "service.reload"),
        [f"{_WANT} {_UNIT} on? <target>? reloaded", f"{_UNIT} on? <target>? {_NEEDS} a|be? reload|reloading|reloaded"],
        _ON_OR_BARE,
        has_verb=False,
    ),
    *_list(
        _request("script"),
        [
            f"{_RUN} {_THE} <script:word> script",
            f"{_RUN} {_THE} declared? script <script:word>?",
            f"{_RUN} <script> on <target>",
            f"{_RUN} <script:not_playbook> on <target> with? <param>",
            f"{_RUN} <script:not_playbook> with? <param>",
        ],
        (*_ON, "with|and|for? <param>", "with|for <remark:address>"),
    ),
    *_list(_request("propose", "route.add"), ["add|create a? route to|for? <to:network>"], _ROUTE_PARTS),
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
        [f"{_SET} the? <target:hosts>? <dev:interface>? mtu attribute=mtu <value:number>?"],
        (*_ON_OR_BARE, *_IN_NAMESPACE, "on|of|for? <dev:interface>", f"from? <previous:number>? {_TO} <value:number>"),
    ),
    *_list(
        _request("propose", "link.set"),
        [
            "bring|set the? interface? <dev:interface> back? up attribute=state value=up",
            "bring-up the? interface? <dev:interface> attribute=state value=up",
        ],
        (*_ON, *_IN_NAMESPACE),
    ),
    *_list(_request("propose", "process.terminate"), ["kill|terminate the? process|pid|process-id? <pid:number>"], _ON),
    *_list(
        _request("propose", "module.load"),
        [
            "modprobe|load-module <module:word>",
            "load the? <module:word> kernel? module",
            "load the? kernel? module <module:word>",
        ],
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
        [
            "mark|accept <finding> on? <target>? <param>? on? <target>? as expected|normal|known",
            "expect <target:hosts>? <finding>",
        ],
        (*_ON, "<param>"),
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
            "sweep <sweep> pause for? <duration>",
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
            "undrain|repool <about:endpoint>",
            f"put|bring|add <about:endpoint> back in|into|to {_ROTATION}",
            f"{_ROLL_BACK} {_THE} <about:subject>? change|fix",
            f"{_ROLL_BACK} {_THE} {_LAST} <about:subject>? change|fix",
            f"{_ROLL_BACK} the? <about:subject> restart?",
        ],
        _ON,
    ),
    *_list_exact("set", "sysctl.set"),
    *_list_exact("prune", "ipvs.prune"),
    *_list_exact("drain", "ipvs.drain"),
    *_list_exact("timeouts", "ipvs.timeouts"),
    *_list_exact("restart", "service.restart"),
    *_list_exact("script", "script.run"),
    *_list_exact("propose", ""),
)
"""The one that explains the most words applies, and among those the first."""
