# The gate for each change, on every system, and all of `.ci/run full` each night and for a tag. Each push also makes
# the packages and starts them (CONTRIBUTING.md).
# The site is published only on request (docs/lessons.md).
name: CI

on:
  push:
    branches: [main]
    tags: ["v*"]
  pull_request:
  schedule:
    - cron: "47 1 * * *"
  workflow_dispatch:
    inputs:
      publish-site:
        description: Publish the site on GitHub Pages
        type: boolean
        default: false

permissions:
  contents: read

jobs:
  # The first sign of life from the real Electron. It needs no other job, so no other failure can hide it.
  smoke:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04, windows-2025, macos-26]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with: { node-version: 26 }
      - run: npm ci
      - run: npx install-electron
      - run: npm run -s smoke -- desktop
        if: runner.os != 'Linux'
      # There Electron lacks a display, and gets its sandbox as docs/install.md says.
      - run: |
          sudo chown root node_modules/electron/dist/chrome-sandbox
          sudo chmod 4755 node_modules/electron/dist/chrome-sandbox
          xvfb-run -a npm run -s smoke -- desktop
        if: runner.os == 'Linux'
      - uses: actions/upload-artifact@v7
        if: ${{ !cancelled() }}
        with:
          name: smoke-${{ runner.os }}
          path: out/smoke

  # The stages of the gate, `.ci/run`.
  linux:
    strategy:
      fail-fast: false
      matrix:
        stage: [check, quick, in-process, listed]
    name: ${{ matrix.stage }} (Linux)
    runs-on: ubuntu-24.04
    timeout-minutes: 55
    # Below the job's limit, so that a stage that hangs still lists its failures.
    env: { CI_LIMIT_SECONDS: 2700 }
    steps: &stage
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with: { node-version: 26 }
      - run: npm ci
      # With its binary here, the tests drive the real Electron too.
      - run: npx install-electron
        if: contains('listed shipped real', matrix.stage)
      - run: sudo env "PATH=$PATH" .ci/tools
        if: runner.os == 'Linux' && contains('in-process listed shipped browser real systems', matrix.stage)
      - run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0 && xvfb-run -a .ci/run ${{ matrix.stage }}
        if: runner.os == 'Linux'
      - run: .ci/run ${{ matrix.stage }}
        shell: bash
        if: runner.os != 'Linux'

  # The gate's stages that depend on the system. They are a job of their own, so that the site does not wait for them.
  other-systems:
    strategy:
      fail-fast: false
      matrix:
        os: [windows-2025, macos-26]
        stage: [quick, in-process, listed]
    name: ${{ matrix.stage }} (${{ matrix.os }})
    runs-on: ${{ matrix.os }}
    timeout-minutes: 55
    env: { CI_LIMIT_SECONDS: 2700 }
    steps: *stage

  # The other stages of `.ci/run full`.
  full:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch' || github.ref_type == 'tag'
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04, windows-2025, macos-26]
        stage: [sweeps, shipped, browser, real, systems]
        include:
          - { os: ubuntu-24.04, stage: core }
          - { os: ubuntu-24.04, stage: cores }
          - { os: ubuntu-24.04, stage: stores }
    name: ${{ matrix.stage }} (${{ matrix.os }})
    runs-on: ${{ matrix.os }}
    steps: *stage

  install:
    strategy:
      fail-fast: false
      matrix:
        include:
          - { npm: 11 }
          - { npm: 12 }
    runs-on: ubuntu-24.04
    timeout-minutes: 40
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with: { node-version: 26 }
      # Into a folder of its own, because an npm that replaces itself can lose modules that it still needs.
      - run: |
          npm install -g --prefix "$RUNNER_TEMP/npm" npm@${{ matrix.npm }}
          echo "$RUNNER_TEMP/npm/bin" >> "$GITHUB_PATH"
      - run: sudo .ci/tools
      - run: .ci/install

  site:
    if: inputs.publish-site || (vars.PUBLISH_SITE == 'true' && github.event_name == 'push' && github.ref == 'refs/heads/main')
    needs: linux
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with: { node-version: 26 }
      - run: npm ci
      - run: npm run build:site
      - uses: actions/upload-pages-artifact@v5
        with: { path: dist/site }

  # A job of its own, so that no package is installed where the right to publish is.
  publish-site:
    needs: site
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    concurrency: pages
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - uses: actions/deploy-pages@v5
        id: deployment

  # It needs no other job, so a failed test does not hide whether the packages start.
  package:
    if: github.event_name != 'pull_request'
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04, windows-2025, macos-26]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with: { node-version: 26 }
      - run: npm ci
      # A missing secret arrives as an empty text, which electron-builder would take for a certificate.
      - run: |
          for name in CSC_LINK CSC_KEY_PASSWORD ${!APPLE_*} ${!WIN_CSC_*}; do [ -n "${!name}" ] || unset "$name"; done
          npm run package
        shell: bash
        env:
          CSC_LINK: ${{ runner.os == 'macOS' && secrets.CSC_LINK || '' }}
          CSC_KEY_PASSWORD: ${{ secrets.CSC_KEY_PASSWORD }}
          APPLE_ID: ${{ secrets.APPLE_ID }}
          APPLE_APP_SPECIFIC_PASSWORD: ${{ secrets.APPLE_APP_SPECIFIC_PASSWORD }}
          APPLE_TEAM_ID: ${{ secrets.APPLE_TEAM_ID }}
          WIN_CSC_LINK: ${{ secrets.WIN_CSC_LINK }}
          WIN_CSC_KEY_PASSWORD: ${{ secrets.WIN_CSC_KEY_PASSWORD }}
      - run: .ci/packages
        shell: bash
        if: runner.os != 'Linux'
      # Ubuntu's restriction of user namespaces stays on here, as on a user's machine.
      - run: xvfb-run -a .ci/packages
        if: runner.os == 'Linux'
      - uses: actions/upload-artifact@v7
        if: startsWith(github.ref, 'refs/tags/v')
        with:
          name: untested-${{ runner.os }}
          path: out/Lightcone-*
          if-no-files-found: error

  # The files of a tag get the name "release" only when all has passed.
  release:
    if: startsWith(github.ref, 'refs/tags/v')
    needs: [smoke, linux, other-systems, full, install, package]
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/upload-artifact/merge@v7
        with: { name: release, pattern: "untested-*", delete-merged: true }
