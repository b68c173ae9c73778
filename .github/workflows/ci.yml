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
  test:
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
      - run: npm run -s check
      # With its binary here, the tests drive the real Electron too.
      - run: npx install-electron
      - run: npm test
      - run: npm run -s test:real
        if: runner.os != 'Linux'
      - run: sudo env "PATH=$PATH" .ci/tools
        if: runner.os == 'Linux'
      # There Electron lacks a display, and the right to build its sandbox.
      - run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0 && NEED_SERVERS=1 xvfb-run -a npm run -s test:real
        if: runner.os == 'Linux'
      - run: npm run -s test:slow
      - run: npm run -s test:broken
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

  package:
    if: github.event_name != 'pull_request'
    needs: [test, install]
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
          name: ${{ runner.os }}
          path: out/Lightcone-*
          if-no-files-found: error
