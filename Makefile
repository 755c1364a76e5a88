# Tequio's commands. `make` lists them.
VERSION := $(shell cat .python-version)
# By its real path: an environment made through a link may not find its library.
PYTHON ?= $(shell python$(VERSION) -c "import ensurepip, os, sys; print(os.path.realpath(sys.executable))" 2>/dev/null || echo python3)
VENV := .venv
BIN := $(VENV)/bin
STAMP := $(VENV)/.ready
SITE_STAMP := $(VENV)/.site
PYTHON_STAMP := $(VENV)/.python$(VERSION)
# Python compiles what it imports, once: some shells forbid it to keep that, and every start would pay.
KEEP_BYTECODE := PYTHONDONTWRITEBYTECODE=
INSTALL := $(KEEP_BYTECODE) $(BIN)/uv pip install -q --python $(BIN)/python
# The wheel of pip that Python brings, or Debian for it. It only fetches uv: to install it first would take longer than that.
FIND_PIP := import ensurepip, glob, sysconfig; folders = sysconfig.get_config_var("WHEEL_PKG_DIR"), ensurepip.__path__[0] + "/_bundled"; \
	print(next(wheel for one in folders for wheel in glob.glob(f"{one}/pip-*.whl")))
COMPILE := $(BIN)/uv pip compile -q --generate-hashes --no-header --python-version $(VERSION)
# mypy does not wait for workers that start so slowly.
LINT_WHEN_IDLE = MYPY_NUM_WORKERS=0 nice -n 19 $(MAKE) --no-print-directory -k lint types
CATALOGUES := $(wildcard src/tequio/*/locale/*/LC_MESSAGES/*.po)

.DEFAULT_GOAL := help

help: ## List the commands
	@grep -E '^[a-z-]+:.*##' $(MAKEFILE_LIST) | sed -E 's/:.*## /\t/' | expand -t 14

venv: $(STAMP) ## Make the virtual environment with the pinned dependencies

$(PYTHON_STAMP):
	@$(PYTHON) -c "import ensurepip" 2>/dev/null || { test "$$(id -u)" = 0 && echo "Installing python3-venv…" && apt-get -qq update && \
		DEBIAN_FRONTEND=noninteractive apt-get -qq -y install python3-venv >/dev/null; } || \
		{ echo "Python with venv is missing. On Debian, as root: apt-get install python3-venv" >&2; exit 1; }
	@$(PYTHON) -m venv --clear --without-pip $(VENV)
	@$(PYTHON) -m zipfile -e "$$($(PYTHON) -c '$(FIND_PIP)')" $(VENV)/pip
	@PYTHONPATH=$(VENV)/pip $(BIN)/python -m pip install -q --disable-pip-version-check --require-hashes -r requirements/uv.txt
	@rm -r $(VENV)/pip
	@# If that was another Python, such as Debian's, uv finds or downloads ours.
	@test -d $(VENV)/lib/python$(VERSION) || { echo "Looking for Python $(VERSION)…" >&2 && mv $(BIN)/uv $(VENV) && rm -r $(BIN) $(VENV)/lib && \
		$(VENV)/uv venv -q --no-project --allow-existing --python $(VERSION) $(VENV) && \
		$(VENV)/uv pip install -q --python $(BIN)/python --require-hashes -r requirements/uv.txt && rm $(VENV)/uv; }
	@touch $@

$(SITE_STAMP): requirements/base.txt requirements/build.txt pyproject.toml build_catalogue.py build_look.py $(CATALOGUES) $(PYTHON_STAMP)
	@echo "Installing what a site needs in $(VENV)/…" >&2
	@$(INSTALL) --require-hashes -r requirements/base.txt -r requirements/build.txt
	@$(INSTALL) --no-deps --no-build-isolation -e .
	@touch $@

$(STAMP): requirements/dev.txt $(SITE_STAMP)
	@echo "Installing what the tests need in $(VENV)/…" >&2
	@# What a site runs is compiled, as pip leaves it, before the other packages come.
	@test -e $@ || $(BIN)/python -m compileall -qq -j 0 $(VENV)/lib || true
	@$(INSTALL) --require-hashes -r requirements/dev.txt
	@$(BIN)/python -m compileall -q -j 0 -x /tests/ src/tequio
	@touch $@

pins: ## Pin what pyproject.toml declares, with hashes; versions stay (ARGS="-P django" upgrades one)
	@$(COMPILE) $(ARGS) pyproject.toml --all-extras --group dev -o requirements/dev.txt
	@$(COMPILE) pyproject.toml --extra postgres --extra s3 -c requirements/dev.txt --no-annotate -o requirements/base.txt
	@$(COMPILE) --group build -c requirements/dev.txt --no-annotate -o requirements/build.txt
	@$(COMPILE) $(ARGS) --group ckan --no-emit-package psycopg2 --no-emit-package mypy -o requirements/ckan.txt
	@echo uv | $(COMPILE) -c requirements/dev.txt - -o requirements/uv.txt

demo: $(SITE_STAMP) ## Set up the demo and serve it at http://127.0.0.1:8000 (ARGS=--no-serve stops before serving)
	@$(KEEP_BYTECODE) $(BIN)/tequio demo $(ARGS)

serve: $(SITE_STAMP) ## Serve this installation: web and worker in one command
	@$(KEEP_BYTECODE) $(BIN)/tequio serve $(ARGS)

test: venv ## Run the quick tests: some minutes, on SQLite, without root (ARGS go to pytest)
	@$(BIN)/python tests/run.py $(ARGS)

check: venv ## What CI runs: lint, types, the quick tests and the slow ones, also on PostgreSQL
	@$(BIN)/python -m tests.debian check
	@$(BIN)/ruff check -q .
	@# Lint and types take the time that the tests spend waiting, and print last if they fail.
	@$(LINT_WHEN_IDLE) >$(VENV)/lint.log 2>&1 & \
		$(BIN)/python tests/run.py --check $(ARGS); tests=$$?; \
		wait $$! || { cat $(VENV)/lint.log; exit 1; }; exit $$tests

lint: venv ## Check format, imports, migrations and translations
	$(BIN)/ruff format --check .
	$(BIN)/ruff check .
	$(BIN)/djlint --quiet --lint src
	$(BIN)/deptry src demo
	$(BIN)/lint-imports --no-cache
	DATABASE_URL=sqlite:// $(BIN)/tequio manage makemigrations --check --dry-run
	$(BIN)/python tests/catalogue.py --check

types: venv ## Check the types
	$(BIN)/mypy

format: venv ## Format the code
	@$(BIN)/ruff format .
	@$(BIN)/ruff check --fix .

catalogue: venv ## Collect the messages to translate into the rooms' Spanish catalogues
	@$(BIN)/python tests/catalogue.py $(ARGS)

bench: venv ## Measure the speed, as ratios against named peers in the same run
	@$(BIN)/python -m benchmarks $(ARGS)

interop: venv ## Let real clients (CKAN, GDAL, QGIS, DuckDB, R…) read the demo with 1,000 datasets
	@$(BIN)/python -m tests.debian soak
	@$(BIN)/python tests/run.py --soak --on sqlite -n 0 tests/interop $(ARGS)

soak: venv ## Run every test on both databases, nothing shortened: hours (PART=contracts-sqlite runs one part)
	@$(BIN)/python -m tests.debian soak
	@$(BIN)/python tests/run.py --soak $(PART:%=--part %) $(ARGS)

.PHONY: help venv pins demo serve test check lint types format catalogue bench interop soak
