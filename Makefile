# Common tasks. `make` without a target lists them.
.DEFAULT_GOAL := help
.PHONY: help venv demo test linted tested lint coverage test-python release-check slow machines containers kubernetes chaos accuracy bench image year docs pictures lock clean

BUILD_SITE = NO_MKDOCS_2_WARNING=1 .venv/bin/mkdocs build --strict
SUDO := $(shell [ "$$(id -u)" = 0 ] || command -v sudo)
# More workers than a small machine has cores, because many tests wait for hosts.
WORKERS = 6
QUICK_TESTS = -m pytest -m "not slow" -n $(WORKERS)
# Tests start netdiag hundreds of times, and each start would compile it again.
unexport PYTHONDONTWRITEBYTECODE

help:  ## list these targets
	@awk -F':.*## ' '/^[a-z-]+:.*## / {printf "make %-13s %s\n", $$1, $$2}' $(MAKEFILE_LIST)

venv:  ## install netdiag into .venv (.venv/bin/netdiag)
	@.ci/setup run

demo:  ## start a local Slack, demo hosts with real faults, and the bot; needs no Slack account
	@.ci/setup demo
	@exec $(SUDO) .venv/bin/netdiag demo $(ARGS)

lint:  ## check style, types, import layers, shell scripts and the manual's links
	@.ci/setup test
	.venv/bin/ruff check .
	.venv/bin/ruff format --check .
	.venv/bin/mypy
	.venv/bin/lint-imports --no-logo
	.venv/bin/python -m tests.vocabulary
	find . -name '.?*' -prune -o -name '*.sh' -exec shellcheck .ci/setup {} +
	$(BUILD_SITE)

test:  ## run lint and the tests, with the kernel lab and the browser
	@.ci/setup test
	@$(MAKE) --no-print-directory -j 2 linted tested

linted:  # runs alongside the tests, and prints its output when it finishes
	@nice $(MAKE) --no-print-directory -O lint

tested:
	.venv/bin/python $(QUICK_TESTS) $(ARGS)

coverage: VERSION = 3.14
coverage:  ## run the tests of `make test` on Python 3.14, and report branch coverage; ARGS goes to pytest
	@.ci/setup test $(VERSION)
	.venvs/$(VERSION)/bin/python $(QUICK_TESTS) --cov --cov-report=term --cov-report=html $(ARGS)

test-python:  ## run the tests of `make test` on another Python, such as VERSION=3.14; ARGS goes to pytest
	@.ci/setup test $(or $(VERSION),$(error name a Python version, as in VERSION=3.14))
	.venvs/$(VERSION)/bin/python $(QUICK_TESTS) $(ARGS)

release-check:  ## run every kind of test, and summarize passes, failures and skips; ARGS selects parts
	@.ci/setup test
	@exec $(SUDO) env "PATH=$$PATH" .venv/bin/python -m tests.release_check $(ARGS)

slow:  ## run the long tests: limits at full size, and more live faults; ARGS goes to pytest
	@.ci/setup test
	@exec $(SUDO) .venv/bin/python -m pytest -m slow --timeout 1800 $(ARGS)

machines:  ## test against real servers on booted Debian 12 and 13; ARGS goes to pytest
	@.ci/setup machines
	@exec $(SUDO) .venv/bin/python -m pytest tests/machines --timeout 1800 $(ARGS)

containers:  ## test against real Docker and Podman, rootful and rootless; ARGS goes to pytest
	@.ci/setup containers
	@exec $(SUDO) .venv/bin/python -m pytest tests/containers --timeout 1800 $(ARGS)

kubernetes:  ## test against a real Kubernetes cluster; needs micromamba; ARGS goes to pytest
	@.ci/setup kubernetes
	@exec $(SUDO) env "PATH=$$PATH" .venv/bin/python -m pytest tests/kubernetes --timeout 1800 $(ARGS)

chaos:  ## inject faults into changes on real hosts, and check Slack after random events; SEED=N repeats a run
	@.ci/setup test
	@exec $(SUDO) .venv/bin/python -m tests.chaos $(if $(SEED),--seed $(SEED)) $(ARGS)
	STATUS_SEED=$(or $(SEED),$$$$) STATUS_RUNS=10 STATUS_STEPS=30 .venv/bin/python -m pytest -q tests/status/test_consistency_property.py

accuracy:  ## inject generated faults into a site, and grade netdiag's answers; see ARGS=--help
	@.ci/setup test
	@exec $(SUDO) .venv/bin/python -m tests.accuracy $(ARGS)

bench:  ## run the benchmarks of docs/benchmarks.md
	@.ci/setup test
	@exec $(SUDO) .venv/bin/python -m benchmarks $(ARGS)

image:  ## build the image without Docker, run it and check its health
	@.ci/setup image
	@exec $(SUDO) .venv/bin/python -m tests.image $(ARGS)

year:  ## install netdiag and run the manual's setup and maintenance tasks; see ARGS=--help
	@.ci/setup test
	@exec $(SUDO) .venv/bin/python -m tests.e2e.year --install pipx $(ARGS)

docs:  ## regenerate the reference pages and build the manual into build/site
	@.ci/setup run
	.venv/bin/netdiag playbooks docs docs/findings
	.venv/bin/python -m tests.probes.examples
	.venv/bin/netdiag playbooks facts --format markdown > docs/facts.md
	.venv/bin/python -m tests.reference
	$(BUILD_SITE)

pictures:  ## retake the screenshots in the README and the manual
	@.ci/setup test
	@exec $(SUDO) .venv/bin/python -m tests.pictures

lock:  ## update the lock files from pyproject.toml (needs uv)
	uv pip compile -q --universal --generate-hashes --no-emit-index-url --no-emit-find-links --no-header --no-annotate \
	    --python-version 3.11 --extra workers pyproject.toml -o requirements.lock
	uv pip compile -q --universal --generate-hashes --no-emit-index-url --no-emit-find-links --no-header --no-annotate \
	    --python-version 3.11 --extra dev --extra bench -c requirements.lock pyproject.toml -o requirements-dev.lock

clean:  ## remove .venv, build results and caches
	rm -rf .venv .venvs build dist *.egg-info .mypy_cache .ruff_cache .pytest_cache .hypothesis .import_linter_cache
