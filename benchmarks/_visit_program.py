"""Prints the program of a sweep's visit. It uses only names that every release since 0.3.0.dev0 has.

Run it by its path, with a checkout of the release as PYTHONPATH. Argument: the window in seconds.
"""

import sys

from bot import actions, probes
from bot.adapters.files.playbooks.load import load_playbooks
from bot.core.playbook.playbook import list_visit_probes
from bot.core.visit.program import compose_program, with_dependencies
from bot.settings import CHECKED_OUT_PLAYBOOKS


def main() -> None:
    catalog = probes.catalog()
    playbooks = load_playbooks(CHECKED_OUT_PLAYBOOKS, catalog, actions.catalog())
    default_playbooks = [playbook for playbook in playbooks.values() if not playbook.on_request]
    visit_probes = with_dependencies(list_visit_probes(default_playbooks), catalog)
    print(compose_program(visit_probes, nonce="0" * 32, window=float(sys.argv[1])))


if __name__ == "__main__":
    main()
