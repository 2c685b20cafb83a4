# The commands a person types; each is a script in scripts/, which says in its head what it does.

.DEFAULT_GOAL := help
.PHONY: help run build test soak setup clean

help: ## list the commands
	@sed -n 's/^\([a-z]*\):[^#]*## /  make \1 — /p' Makefile

run: ## install what is missing, build the page and serve it (PORT=… chooses the port)
	@scripts/build --local
	@node scripts/serve.mjs

build: ## install what is missing and build the page into dist/, optimised for publishing (SITE=https://… adds previews of its links)
	@scripts/build

setup: ## install what building the page needs
	@scripts/setup

test: ## install what is missing, and test what every change needs
	@scripts/test

soak: ## test all that there is, also what takes long and rarely breaks
	@scripts/test soak

clean: ## remove what was built, but keep the tools in .tools/
	@rm -rf dist target
