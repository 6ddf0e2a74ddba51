# Loupe: `make run` opens the workbench, `make test` runs every test. Both install what is missing.
# `make run FAMILIES=kv,sql` builds and runs only those families.

SWIFT ?= swift
PREFIX ?= /usr/local
SOURCES = Package.swift Plugins Sources Tests Benchmarks
export SWIFT PREFIX DESTDIR

.PHONY: run build test bench conformance pictures format lint install uninstall package clean

run:
	@LOUPE_FAMILIES='$(FAMILIES)' Scripts/run $(ARGUMENTS)

build:
	@Scripts/build release

test:
	@LOUPE_QUICK='$(QUICK)' Scripts/test '$(FILTER)'

bench: build
	@Benchmarks/run $(if $(PSQL),-- $(PSQL))

conformance:
	@Tests/conformance

pictures:
	@Scripts/build debug
	@Scripts/pictures .build/debug/loupe

format:
	@$(SWIFT) format --in-place --recursive $(wildcard $(SOURCES))

lint:
	@$(SWIFT) format lint --strict --recursive $(wildcard $(SOURCES))

install: build
	@Scripts/install

uninstall:
	@Scripts/install remove

package: build
	@Scripts/package

clean:
	@rm -rf .build Benchmarks/.build
