# Tequio's commands. `make` lists them.
# Debian's own Python where there is one: sites run on it, and it is a tenth faster than one that pyenv builds.
PYTHON ?= $(shell /usr/bin/python3.11 -c "import ensurepip" 2>/dev/null && echo /usr/bin/python3.11 || echo python3)
VENV := .venv
BIN := $(VENV)/bin
STAMP := $(VENV)/.ready
COMPILE := UV_PYTHON_DOWNLOADS=never $(BIN)/uv pip compile -q --generate-hashes --no-header --python-version 3.11
# mypy does not wait for workers that start so slowly.
LINT_WHEN_IDLE = MYPY_NUM_WORKERS=0 nice -n 19 $(MAKE) --no-print-directory -k lint types
CATALOGUES := $(wildcard src/tequio/*/locale/*/LC_MESSAGES/*.po)

.DEFAULT_GOAL := help

help: ## List the commands
	@grep -E '^[a-z-]+:.*##' $(MAKEFILE_LIST) | sed -E 's/:.*## /\t/' | expand -t 14

venv: $(STAMP) ## Make the virtual environment with the pinned dependencies

# By pip, not python: without python3-venv, Debian leaves an environment that has only the latter.
$(BIN)/pip:
	@$(PYTHON) -c "import ensurepip" 2>/dev/null || { test "$$(id -u)" = 0 && echo "Installing python3-venv…" && apt-get -qq update && \
		DEBIAN_FRONTEND=noninteractive apt-get -qq -y install python3-venv >/dev/null; } || \
		{ echo "Python 3.11 or later with venv is missing. On Debian, as root: apt-get install python3-venv" >&2; exit 1; }
	@$(PYTHON) -m venv $(VENV)

$(STAMP): requirements/dev.txt pyproject.toml build_catalogue.py build_look.py $(CATALOGUES) | $(BIN)/pip
	@echo "Installing the pinned packages in $(VENV)/…" >&2
	@$(BIN)/python -c "import uv" 2>/dev/null || $(BIN)/pip install -q --require-hashes -r requirements/uv.txt
	@# What a site runs is compiled, as pip leaves it: a shell may forbid Python to keep that, and every start would pay.
	@UV_PYTHON_DOWNLOADS=never $(BIN)/uv pip install -q --python $(BIN)/python --require-hashes --compile-bytecode -r requirements/base.txt
	@UV_PYTHON_DOWNLOADS=never $(BIN)/uv pip install -q --python $(BIN)/python --require-hashes -r requirements/dev.txt
	@$(BIN)/python -m compileall -q -j 0 -x /tests/ src/tequio
	@UV_PYTHON_DOWNLOADS=never $(BIN)/uv pip install -q --python $(BIN)/python --no-deps --no-build-isolation -e .
	@touch $@

pins: ## Pin what pyproject.toml declares, with hashes; versions stay (ARGS="-P django" upgrades one)
	@$(COMPILE) $(ARGS) pyproject.toml --all-extras --group dev -o requirements/dev.txt
	@$(COMPILE) pyproject.toml --extra postgres --extra s3 -c requirements/dev.txt --no-annotate -o requirements/base.txt
	@$(COMPILE) $(ARGS) --group ckan --no-emit-package psycopg2 --no-emit-package mypy -o requirements/ckan.txt
	@echo uv | $(COMPILE) -c requirements/dev.txt - -o requirements/uv.txt

demo: venv ## Set up the demo and serve it at http://127.0.0.1:8000 (ARGS=--no-serve stops before serving)
	@$(BIN)/tequio demo $(ARGS)

serve: venv ## Serve this installation: web and worker in one command
	@$(BIN)/tequio serve $(ARGS)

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
