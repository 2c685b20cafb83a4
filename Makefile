# Entry points for the scripts in scripts/.

.DEFAULT_GOAL := help
.PHONY: help run build release test soak setup clean

help: ## list the commands
	@sed -n 's/^\([a-z]*\):[^#]*## /  make \1 — /p' Makefile

run: ## install missing tools, then build and serve the site (PORT=… sets the port)
	@scripts/build --local
	@node scripts/serve.mjs

build: ## build an optimised site in dist/ for publishing (SITE=https://… enables link previews)
	@scripts/build

release: build ## write the single file, the site as a zip, the npm package and their checksums into release/
	@node scripts/release/main.mjs

setup: ## install the build tools
	@scripts/setup

test: ## install missing tools, then run the quick test suites
	@scripts/test

soak: ## run the suites for a merge: also long random runs, compatibility checks and all browser tests
	@scripts/test soak

clean: ## delete dist/, release/ and target/, but keep the tools in .tools/
	@rm -rf dist release target
