"""The catalogs from which commands are parsed."""

from bot.adapters.slack.views import answers as talk

CATALOGS = {
    "small": talk.Catalog(hosts=("node-1",), playbooks={"listen-queue": "Accept queues"}),
    "nothing": talk.Catalog(),
    "hundreds": talk.Catalog(
        hosts=tuple(f"node-{n}.{'x' * 200 if n == 7 else 'example'}" for n in range(900)),
        playbooks={f"playbook-{n}": "t" for n in range(300)},
    ),
    "hostile": talk.Catalog(hosts=("<!channel>", "a" * 500), groups=("<@U0BOB>",), playbooks={"*b*": "<!here>"}),
}
