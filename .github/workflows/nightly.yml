# The long suites (CONTRIBUTING.md). ci.yml runs `.ci/run full` each night.
name: Nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  long:
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    # In one job, they would not end within that limit.
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4]
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with: { node-version: 26 }
      - uses: mamba-org/setup-micromamba@v3
        with: { init-shell: none }
      - run: sudo apt-get update
      - run: >
          sudo apt-get install -y --no-install-recommends
          clojure plantuml texlive-latex-base texlive-pictures poppler-utils librsvg2-bin nginx-light
      - run: sudo env "PATH=$PATH" .ci/tools
      - run: npm ci
      - run: NEED_SERVERS=1 npm run test:long -- --shard ${{ matrix.shard }}/${{ strategy.job-total }}
      # Network namespaces need root, so the step before skips this test.
      - run: sudo env "PATH=$PATH" npm run test:long -- --project long peers/machines
        if: ${{ !cancelled() && matrix.shard == 1 }}

  broken:
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with: { node-version: 26 }
      - run: npm ci
      - run: npm run -s hunt:broken

  engines:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with: { node-version: 26 }
      - uses: mamba-org/setup-micromamba@v3
        with: { init-shell: none }
      # The base of the image is made from Debian's packages, whose keys Ubuntu does not have.
      - run: sudo apt-get update && sudo apt-get install -y debian-archive-keyring
      - run: npm ci
      - run: sudo env "PATH=$PATH" npm run test:engines
