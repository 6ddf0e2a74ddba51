# The checks that take too long for every change.
name: Scheduled

on:
  schedule:
    - cron: "17 3 * * 6"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test-long:
    runs-on: ubuntu-24.04
    container: swift:6.3-bookworm
    timeout-minutes: 360
    steps:
      - name: Install the tools that the image lacks
        run: apt-get update -qq && apt-get install -y -qq make python3-venv
      - uses: actions/checkout@v4
      - name: Let Git use the checkout
        run: git config --global --add safe.directory "$PWD"
      - run: Tests/EndToEnd/drivers/run --install
      - name: Run the long tests with new seeds
        run: make test-long FIRST_SEED="${GITHUB_RUN_NUMBER}00000"
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: test-long-log
          path: .build/test-long.log
          include-hidden-files: true

  other-platforms:
    runs-on: ubuntu-24.04
    container: swift:6.3-bookworm
    timeout-minutes: 180
    steps:
      - name: Install the tools that the image lacks
        run: apt-get update -qq && apt-get install -y -qq make python3-venv qemu-user
      - uses: actions/checkout@v4
      - name: Let Git use the checkout
        run: git config --global --add safe.directory "$PWD"
      - run: Scripts/check-macos
      - run: make dist ARCH=aarch64
      - run: ulimit -S -s 65536 && qemu-aarch64 .build/aarch64/loupe test Tutorials
