name: Tests

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
    inputs:
      runner:
        type: string
        default: ubuntu-24.04

permissions:
  contents: read

concurrency:
  group: tests-${{ github.workflow }}-${{ github.ref }}-${{ inputs.runner }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    runs-on: ${{ inputs.runner || 'ubuntu-24.04' }}
    timeout-minutes: 60
    container:
      # Ubuntu ships Chromium only as a snap, which cannot run in a container.
      image: node:24-bookworm
      # Chromium renders into shared memory, and a container gets only 64 MB by default.
      options: --init --shm-size=1g
    steps:
      - uses: actions/checkout@9c091bb21b7c1c1d1991bb908d89e4e9dddfe3e0 # v7.0.0
        with:
          persist-credentials: false
      - run: .ci/run

  quick:
    # A release calls this workflow once per Linux runner, and runs the quick suite in its own packaging jobs.
    if: ${{ !inputs.runner }}
    strategy:
      fail-fast: false
      matrix:
        runner: [ubuntu-24.04, macos-15, windows-2025]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 30
    env:
      QUORUM_LAB_MAY_SKIP: platform
      # A path that does not exist: if Electron cannot start, the window test must fail instead of using the runner's Chrome.
      CHROMIUM_EXEC_PATH: none
    steps:
      - uses: actions/checkout@9c091bb21b7c1c1d1991bb908d89e4e9dddfe3e0 # v7.0.0
        with:
          persist-credentials: false
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 24
      - run: npm ci
      - run: npx install-electron
      - run: npm test
