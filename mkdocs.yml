site_name: netdiag
site_description: Diagnose and fix Linux network problems from Slack or the terminal
site_dir: build/site
strict: true
use_directory_urls: false
hooks: [tests/mkdocs_hooks.py]

theme:
  name: material
  font: false  # the site must not load anything from the internet
  icon: {logo: material/lan-connect}
  features: [navigation.footer, navigation.sections, navigation.tabs, content.code.copy, search.highlight]
  palette:
    - {media: "(prefers-color-scheme: light)", scheme: default}
    - {media: "(prefers-color-scheme: dark)", scheme: slate}
extra_css: [site.css]

plugins:
  - search:
      separator: '[\s\-,:!=\[\]()"`/.]+'  # also splits net.core.somaxconn

markdown_extensions:
  - pymdownx.escapeall
  - pymdownx.highlight
  - pymdownx.magiclink
  - pymdownx.superfences
  - toc:
      permalink: true
      toc_depth: 3
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}}  # the same anchors as on GitHub

validation:
  omitted_files: warn
  absolute_links: warn
  unrecognized_links: warn
  anchors: warn
not_in_nav: /findings/*

nav:
  - Get started:
      - Contents: README.md
      - Overview: overview.md
      - demo.md
      - install.md
      - setup.md
      - concepts.md
  - Use it:
      - on-call.md
      - diagnose.md
      - show.md
      - events.md
      - path.md
      - urls.md
      - failing-traffic.md
      - logs.md
      - containers.md
      - kubernetes.md
      - changes.md
      - sweeps.md
      - expected.md
      - alerts.md
      - audit-log.md
      - playbooks.md
      - http-checks.md
      - playbook-sysctl.md
      - runbooks.md
  - Run it:
      - operations.md
      - inventory.md
      - gate.md
      - approval.md
      - maintenance.md
      - upgrade-0.3.md
      - scale.md
      - security.md
      - troubleshooting.md
  - Reference:
      - reference/commands.md
      - reference/slack.md
      - reference/settings.md
      - reference/files.md
      - limits.md
      - reference/actions.md
      - reference/safeguards.md
      - Findings: findings/README.md
      - reference/path-analysis.md
      - reference/traffic-analysis.md
      - reference/firewalls.md
      - reference/pods.md
      - reference/playbook-format.md
      - reference/runbook-format.md
      - Facts: facts.md
      - reference/monitoring.md
      - reference/audit-events.md
      - reference/api.md
      - reference/python-api.md
      - changelog.md
  - Contribute:
      - contribute.md
      - contributing/architecture.md
      - contributing/development.md
      - contributing/vocabulary.md
      - contributing/extending.md
      - contributing/path.md
      - contributing/lab.md
      - contributing/host-scripts.md
      - contributing/privileges.md
      - contributing/change-protocol.md
      - contributing/internals.md
      - benchmarks.md
      - security-policy.md
