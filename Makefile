# Loupe: `make run` opens the workbench, `make test` runs every test. Both install what is missing.
# `make test-long` runs the tests optimized, with SEEDS times as many random cases.
# `make run FAMILIES=kv,sql` builds and runs only those families.
# `make dist ARCH=aarch64` makes the packages for 64-bit Arm, also on x86-64.

SWIFT ?= swift
PREFIX ?= /usr/local
# Only the command line sets this: in the environment, ARCH is often meant for other builds.
ARCH =
SOURCES = Package.swift Plugins Sources Tests Benchmarks
export SWIFT PREFIX DESTDIR

# Debian's names for the architectures work too.
CROSS = $(filter-out $(shell uname -m),$(subst arm64,aarch64,$(subst amd64,x86_64,$(ARCH))))
ifneq ($(CROSS),)
ifeq ($(filter dist package,$(MAKECMDGOALS)),)
$(warning ARCH is ignored: it applies only to make dist and make package)
else ifneq ($(CROSS),aarch64)
$(error cannot build for '$(ARCH)'; the only cross build is for aarch64)
endif
endif

.PHONY: run build test test-long bench conformance pictures format lint install uninstall package dist clean

run:
	@LOUPE_FAMILIES='$(FAMILIES)' Scripts/run $(ARGUMENTS)

build:
	@Scripts/build release

test:
	@Scripts/test '$(FILTER)'

test-long:
	@SEEDS='$(or $(SEEDS),40)' Scripts/test --optimized '$(FILTER)'
	@$(if $(FILTER),,Tests/EndToEnd/page/run .build/checked/release/loupe)
	@$(if $(FILTER),,LOUPE=.build/checked/release/loupe Tests/EndToEnd/real-servers/run --all)

bench: build
	@Benchmarks/run $(if $(PSQL),-- $(PSQL))

conformance:
	@Tests/EndToEnd/conformance/run

pictures:
	@Scripts/build debug
	@Scripts/pictures .build/debug/loupe

format:
	@$(SWIFT) format --in-place --recursive $(wildcard $(SOURCES))

lint:
	@$(SWIFT) format lint --strict --parallel --recursive $(wildcard $(SOURCES))

install: build
	@Scripts/install

uninstall:
	@Scripts/install remove

# LOUPE=PROGRAM packages a program that is already built.
package dist: BUILD = $(or $(CROSS),release)
package dist:
	@$(if $(LOUPE),,Scripts/build $(BUILD))
	@LOUPE='$(or $(LOUPE),.build/$(BUILD)/loupe)' Scripts/$@

clean:
	@rm -rf .build dist Benchmarks/.build

# The manual as a static site, in .build/site. LOUPE=PROGRAM plays the tours with an existing program.
.PHONY: site
site:
	@$(if $(LOUPE),,Scripts/build debug)
	@Scripts/site '$(or $(LOUPE),.build/debug/loupe)'
