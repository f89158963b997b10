name: All tests

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

jobs:
  run:
    name: ${{ matrix.part }}
    runs-on: ubuntu-latest
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        part: [fast, check, slow, kafka, oracle, troubleshoot, clients, limits, tools, browser, package]
    # .ci/run installs Debian's packages. Tests that kill processes need an init process to collect them.
    container:
      # Node 26 for Windows needs the Wine of Debian 13.
      image: ${{ matrix.part == 'package' && 'node:26-trixie' || 'node:26-bookworm' }}
      options: --init
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      # Debian's toolchains are too old.
      - uses: actions/setup-go@v6
        with:
          go-version: "1.27"
          cache: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - uses: stCarolas/setup-maven@v5.1
        with:
          maven-version: 3.10.3
      # setup-python's builds need a newer glibc than Debian 12 has.
      - uses: astral-sh/setup-uv@v7
      - name: Install the Python of .python-version
        run: uv venv --seed "$HOME/python" && echo "$HOME/python/bin" >> "$GITHUB_PATH"
      - uses: dtolnay/rust-toolchain@stable
        with:
          components: rustfmt
      - name: Give the checkout and the home folder to the container's user, as git and Wine require
        run: chown -R root "$GITHUB_WORKSPACE" "$HOME"
      - run: .ci/run ${{ matrix.part }}
