"""Plans what `netdiag init` does: finds the existing setup, reads host keys, and prepares the missing files."""

import asyncio
import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import bot
from bot.adapters.files import policy, strict_yaml, sweeps
from bot.adapters.files.first_files import FirstPerson, write_hosts, write_policy, write_settings, write_sweeps
from bot.adapters.files.inventory import FILES, MAX_BYTES, USUAL_FOLDER, load_inventory, locate_inventory, netdiag
from bot.adapters.files.inventory.draft import build_inventory
from bot.adapters.files.inventory.sources import Kind, find_files, recognise
from bot.adapters.files.source import SUFFIXES, find_file
from bot.adapters.files.write_files import FileChange
from bot.adapters.files.yaml_text import YamlText
from bot.adapters.ssh.gate_key import GATE_KEY, create_gate_key
from bot.adapters.ssh.host_keys import HostKeyReader, ShownKey
from bot.adapters.ssh.plan import DEFAULT_KEYS, LoginPlan, LoginPlanner
from bot.adapters.ssh.trust import SSH_PORT
from bot.app.this_machine import terminal_actor
from bot.core.change.policy import find_person
from bot.core.errors import ConfigError, RequestError
from bot.core.hosts.host import Host, HostFailure, Inventory, Transport
from bot.engine.diagnosis.check_access import OnHostChecked
from bot.engine.diagnosis.observe import SUDO_RULE
from bot.settings import Settings

KNOWN_HOSTS = "known_hosts"
OWN_FOLDER = Path("netdiag")
"""The directory for netdiag's files next to an Ansible inventory, which would otherwise try to parse them."""

KeyResult = ShownKey | HostFailure


@dataclass(frozen=True, slots=True)
class Setup:
    """Where the files of an installation are, or will be, and what is there already."""

    settings: Settings
    """As later commands will find them without what is written now."""
    inventory: Path
    own: Path
    listed: Inventory
    """The hosts that are there. None if the inventory is new."""
    hosts_file: Path | None
    """netdiag's own file with hosts, which may be new. None: the inventory is Ansible's, and stays as it is."""

    @property
    def foreign(self) -> bool:
        return self.hosts_file is None

    @property
    def known_hosts(self) -> Path:
        places = [folder / KNOWN_HOSTS for folder in (self.own, _get_folder(self.inventory))]
        return next((file for file in places if file.is_file()), places[0])

    def has(self, name: str) -> bool:
        return find_file(self.own, name).exists()


def find_setup(settings: Settings, config: Path | None, named: Path | None = None) -> Setup:
    """Find the existing setup. `named` is an inventory given at the prompt. Raises ConfigError."""
    place = named or settings.inventory
    if config is not None and not place.exists() and settings.inventory == USUAL_FOLDER:
        place = config
    listed = _load_listed(place, config or settings.own_files)
    file = _find_own_file(listed) if listed.hosts else place if place.suffix in SUFFIXES else place / FILES[0]
    beside = _get_folder(place)
    has_own_files = any(find_file(beside, name).exists() for name in (policy.FILE, sweeps.FILE))
    usual = OWN_FOLDER if file is None and not has_own_files else beside
    return Setup(settings, place, config or settings.config or usual, listed, file)


def _find_own_file(listed: Inventory) -> Path | None:
    files = (Path(file) for file in listed.sources)
    return next((file for file in files if file.is_file() and recognise(file).kind is Kind.OWN), None)


def _get_folder(place: Path) -> Path:
    return place.parent if place.is_file() or place.suffix in SUFFIXES else place


def find_offer(settings: Settings) -> Path | None:
    found = locate_inventory(settings.inventory)
    return found if found != settings.inventory else None


def _load_listed(place: Path, own: Path) -> Inventory:
    if not place.exists() and "," not in str(place):
        return Inventory(hosts={})
    if place.is_dir() and not any((place / name).exists() for name in FILES):
        try:
            find_files(place)
        except ConfigError:
            return Inventory(hosts={})  # a folder with netdiag's other files alone
    found = load_inventory(place, own)
    package = Path(bot.__file__).parent
    example = next(filter(Path.is_dir, (package / "_manual/inventory", package.parent / "inventory"))) / FILES[0]
    if any(Path(file).read_bytes() == example.read_bytes() for file in found.sources if Path(file).is_file()):
        raise RequestError(
            f"{place} contains the example hosts from the manual: run `netdiag init` in a folder of your own"
        )
    return found


def plan_hosts(
    setup: Setup, hosts: Mapping[str, Mapping[str, Any]], user: str, *, gate: bool = False
) -> tuple[Inventory, list[FileChange]]:
    """The inventory with new hosts, and the file to write for it. Raises ConfigError."""
    file = setup.hosts_file
    if not hosts or file is None:
        return setup.listed, []
    key = choose_gate_key(setup.listed) if gate else ""
    if setup.listed.hosts:
        before, extra = file.read_bytes(), {"user": user, "gate": True, "key": key} if gate else {}
        text = YamlText.read(before, str(file), MAX_BYTES)
        text = text.extend(("hosts",), {name: {**given, **extra} for name, given in hosts.items()})
        change = FileChange(file, before, text.content)
    else:
        change = FileChange(file, None, write_hosts(hosts, user, gate=gate, key=key).encode())
    document = strict_yaml.load(change.after, str(file), max_bytes=MAX_BYTES, max_events=MAX_BYTES, opaque_tags=True)
    return build_inventory(netdiag.read(document, file.parent), setup.own), [change]


def is_personal_key(file: str) -> bool:
    """Whether ssh offers this key by default, so that it probably also opens an administrator's account."""
    return Path(file).parent == Path("~/.ssh").expanduser() and Path(file).name in DEFAULT_KEYS


def _is_gate_key(file: str | None) -> bool:
    return file == str(Path(GATE_KEY).expanduser())


def choose_gate_key(listed: Inventory) -> str:
    """The key for new gate hosts: the dedicated key of the existing ones, or the one that `init` creates."""
    keys = (host.key for host in listed.hosts.values() if host.gated and host.key)
    return next((key for key in keys if not is_personal_key(key) and not _is_gate_key(key)), GATE_KEY)


def provide_gate_key(inventory: Inventory, *, asked: bool) -> Path | None:
    """Create the key if a host uses it, or will once its owner has edited the inventory. Raises ConfigError."""
    used = any(_is_gate_key(host.key) for host in inventory.hosts.values())
    return create_gate_key() if used or (asked and choose_gate_key(inventory) == GATE_KEY) else None


NO_KEY = "PUBLIC-KEY"
"""Stands in the commands for hosts while netdiag has no key in a file."""


def find_public_key(plan: LoginPlan) -> str:
    """The public key that netdiag logs in with, as `authorized_keys` takes it, or ""."""
    for key in plan.keys:
        file = Path(key if key.endswith(".pub") else f"{key}.pub")
        words = file.read_text(encoding="utf-8", errors="replace").split() if file.is_file() else []
        if len(words) > 1 and re.fullmatch(r"[a-z0-9@.-]+", words[0]) and re.fullmatch(r"[A-Za-z0-9+/=]+", words[1]):
            return f"{words[0]} {words[1]} netdiag"
    return ""


def plan_logins(settings: Settings, inventory: Inventory) -> Sequence[LoginPlan]:
    planner = LoginPlanner(settings.ssh_config, trusts_inventory=True)
    return [planner.plan(host) for host in inventory.hosts.values() if host.transport is Transport.SSH]


def list_hosts_without_key(setup: Setup, inventory: Inventory) -> list[Host]:
    """The hosts whose key is in no file yet that netdiag would look at. Others have a file of their own."""
    reader = _create_reader(setup.settings, inventory)
    file = str(setup.known_hosts.absolute())
    usual = {None, file, str(Path("~/.ssh/known_hosts").expanduser())}
    ours = [host for host in inventory.hosts.values() if host.transport is Transport.SSH and host.known_hosts in usual]
    return [host for host in ours if reader.lacks_key(host, file)]


async def read_host_keys(
    settings: Settings, inventory: Inventory, hosts: Sequence[Host], tell: OnHostChecked
) -> Mapping[str, KeyResult]:
    reader = _create_reader(settings, inventory)
    found: dict[str, KeyResult] = {}
    gate = asyncio.Semaphore(settings.concurrency)

    async def read(host: Host) -> None:
        async with gate:
            found[host.name] = await reader.read(host)
        tell(len(found), len(hosts), host.name)

    try:
        async with asyncio.TaskGroup() as group:
            for host in hosts:
                group.create_task(read(host))
    finally:
        await reader.close()
    return {host.name: found[host.name] for host in hosts}


def trust_keys(inventory: Inventory, keys: Mapping[str, ShownKey]) -> Inventory:
    """The inventory with confirmed keys, to log in to jump hosts before a file is written."""
    trusted = {
        name: inventory.hosts[name].model_copy(
            update={"known_hosts": tuple(line.partition(" ")[2] for line in key.lines)}
        )
        for name, key in keys.items()
        if not any(line.startswith("@") for line in key.lines)
    }
    return inventory.model_copy(update={"hosts": {**inventory.hosts, **trusted}})


def _create_reader(settings: Settings, inventory: Inventory) -> HostKeyReader:
    return HostKeyReader(inventory, LoginPlanner(settings.ssh_config, trusts_inventory=True))


def plan_known_hosts(setup: Setup, keys: Sequence[ShownKey]) -> list[FileChange]:
    file = setup.known_hosts
    before = file.read_bytes() if file.is_file() else None
    lines = dict.fromkeys(line for key in keys for line in key.lines)
    text = "".join(f"{line}\n" for line in lines)
    gap = b"\n" if before and not before.endswith(b"\n") else b""
    return [FileChange(file, before, (before or b"") + gap + text.encode())] if text else []


def plan_policy(setup: Setup, people: Sequence[FirstPerson]) -> list[FileChange]:
    """The first access policy. Raises ConfigError for people whom it could not have."""
    file = find_file(setup.own, policy.FILE)
    content = write_policy(people).encode()
    policy.read_policy(content, str(file), "")
    return [FileChange(file, None, content)]


def plan_sweeps(setup: Setup, owner: str, channel: str) -> list[FileChange]:
    return [FileChange(find_file(setup.own, sweeps.FILE), None, write_sweeps(owner, channel).encode())]


def plan_settings(setup: Setup, config: Path | None) -> list[FileChange]:
    """netdiag.toml, if later commands would not find the files without it."""
    found, wanted = setup.settings.inventory, {}
    if setup.inventory not in (found, locate_inventory(found)):
        found = setup.inventory
        wanted["inventory"] = found.absolute() if config else found
    if config is None and (setup.settings.config or _get_folder(found)) != setup.own:
        wanted["config"] = setup.own
    file = (config or Path()) / "netdiag.toml"
    if not wanted:
        return []
    if file.exists():
        lines = " and ".join(f'{key} = "{value}"' for key, value in wanted.items())
        raise ConfigError(f"{file}: add {lines} so that every command finds the files, then try again")
    return [FileChange(file, None, write_settings(wanted).encode())]


def find_owner(setup: Setup) -> str:
    """The person of the policy who is at the terminal, or else the first one; "" if it names nobody."""
    rules = policy.load_policy(setup.own)
    return find_person(rules, terminal_actor()) or next(iter(rules.people), "")


def write_host_setup(plans: Sequence[LoginPlan], *, ansible: bool) -> str:
    """The commands or Ansible plays that give netdiag access to the hosts; "" if none needs any."""
    groups: dict[tuple[str, bool], list[LoginPlan]] = {}
    for plan in plans:
        if plan.host.gate or (plan.host.sudo and plan.host.user != "root"):
            groups.setdefault((plan.host.user, plan.host.gate), []).append(plan)
    texts = []
    for (user, gate), ours in groups.items():
        hosts = ",".join(plan.host.name for plan in ours) if len(ours) < len(plans) else "all"
        key = find_public_key(ours[0])
        texts.append(
            _write_gate(user, ours[0].host, hosts, ansible=ansible)
            if gate
            else _write_user(user, key, hosts, ansible=ansible)
        )
    return "\n\n".join(texts)


def _write_gate(user: str, example: Host, hosts: str, *, ansible: bool) -> str:
    script = f"netdiag gate script{f' --user {user}' * (user != 'netdiag')} > netdiag-gate.sh\n"
    if ansible:
        return f"{script}ansible '{hosts}' --become -m ansible.builtin.script -a netdiag-gate.sh"
    port = f" -p {example.port}" if example.port != SSH_PORT else ""
    return f"{script}ssh{port} {example.address} sudo sh < netdiag-gate.sh  # on each host, as your admin user"


def _write_user(user: str, key: str, hosts: str, *, ansible: bool) -> str:
    rule, key = (f"{user} {SUDO_RULE}", key or NO_KEY)
    if ansible:
        return f"""\
- hosts: {hosts}
  become: true
  tasks:
    - ansible.builtin.user: {{name: {user}}}
    - ansible.posix.authorized_key: {{user: {user}, key: {key}}}
    - ansible.builtin.copy:
        dest: /etc/sudoers.d/netdiag
        mode: "0440"
        validate: visudo -cf %s
        content: |
          {rule}"""
    home = f"/home/{user}/.ssh"
    about = "" if hosts == "all" else f"# {hosts}\n"
    return f"""\
{about}useradd --create-home --shell /bin/sh --password '*' {user}
install -d -m 0700 -o {user} -g {user} {home}
echo '{key}' >> {home}/authorized_keys
echo '{rule}' > /etc/sudoers.d/netdiag && chmod 0440 /etc/sudoers.d/netdiag"""
