name: Test

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    name: ${{ matrix.os }}
    runs-on: ${{ matrix.os }}
    timeout-minutes: 40
    strategy:
      fail-fast: false
      matrix:
        # all-tests.yml runs everything on Linux.
        os: [macos-latest, windows-latest]
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 26
          cache: npm
      - run: npm run test:all
      - name: Install from a git URL, and open the site in Chrome
        if: ${{ !cancelled() }}
        run: npm run build -- --package && npm test -- test/e2e/package/git-install.test.ts
        env:
          BROWSER_CHANNEL: chrome
