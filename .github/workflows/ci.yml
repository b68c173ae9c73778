# What a change must pass, on every system. Each push also makes the packages and starts them (CONTRIBUTING.md).
# The site is published only on request (docs/lessons.md).
name: CI

on:
  push:
    branches: [main]
    tags: ["v*"]
  pull_request:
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
        os: [ubuntu-latest, windows-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with: { node-version: 24 }
      - run: npm ci
      - run: npx install-electron
      - run: npm run -s smoke -- desktop
        if: runner.os != 'Linux'
      # There Electron lacks a display, and the right to build its sandbox.
      - run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0 && xvfb-run -a npm run -s smoke -- desktop
        if: runner.os == 'Linux'
      - uses: actions/upload-artifact@v4
        if: ${{ !cancelled() }}
        with:
          name: smoke-${{ runner.os }}
          path: out/smoke

  # The stages of .ci/run. Those that do not depend on the system run only on Linux.
  test:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, windows-latest, macos-latest]
        stage: [quick, real, browser, systems]
        include:
          - { os: ubuntu-latest, stage: check }
          - { os: ubuntu-latest, stage: sweeps }
          - { os: ubuntu-latest, stage: cores }
          - { os: ubuntu-latest, stage: stores }
    name: ${{ matrix.stage }} (${{ matrix.os }})
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    defaults:
      run: { shell: bash }
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with: { node-version: 24 }
      - run: npm ci
      # With its binary here, the tests drive the real Electron too.
      - run: npx install-electron
        if: matrix.stage == 'real'
      - run: .ci/run ${{ matrix.stage }}
        if: runner.os != 'Linux'
      - run: sudo env "PATH=$PATH" .ci/tools
        if: runner.os == 'Linux' && contains('real browser systems', matrix.stage)
      - run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0 && xvfb-run -a .ci/run ${{ matrix.stage }}
        if: runner.os == 'Linux'

  install:
    strategy:
      matrix:
        node: [20, 22, 24]
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with: { node-version: "${{ matrix.node }}" }
      - run: sudo .ci/tools
      - run: .ci/install

  site:
    if: inputs.publish-site || (vars.PUBLISH_SITE == 'true' && github.event_name == 'push' && github.ref == 'refs/heads/main')
    needs: test
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with: { node-version: 24 }
      - run: npm ci
      - run: npm run build:site
      - uses: actions/upload-pages-artifact@v4
        with: { path: dist/site }

  # A job of its own, so that no package is installed where the right to publish is.
  publish-site:
    needs: site
    runs-on: ubuntu-latest
    timeout-minutes: 20
    concurrency: pages
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - uses: actions/deploy-pages@v4
        id: deployment

  # It needs no other job, so a failed test does not hide whether the packages start.
  package:
    if: github.event_name != 'pull_request'
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, windows-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with: { node-version: 24 }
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
      - uses: actions/upload-artifact@v4
        if: startsWith(github.ref, 'refs/tags/v')
        with:
          name: untested-${{ runner.os }}
          path: out/Lightcone-*
          if-no-files-found: error

  # The files of a tag get the name "release" only when all has passed.
  release:
    if: startsWith(github.ref, 'refs/tags/v')
    needs: [smoke, test, install, package]
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/upload-artifact/merge@v4
        with: { name: release, pattern: "untested-*", delete-merged: true }
