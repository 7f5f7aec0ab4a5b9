# The suites of .ci/run, as parallel jobs: docs/manual/testing.md
name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 18 * * 6"

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    name: ${{ matrix.command }}
    if: github.event_name != 'schedule'
    runs-on: ubuntu-latest
    # .ci/install and the tests take PostgreSQL, Chromium and other programs from Debian. One test mounts a small disk.
    container:
      image: node:26-bookworm
      options: --init --shm-size=1g --cap-add SYS_ADMIN --security-opt apparmor=unconfined
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        command:
          - npm run lint
          - npm test
          - npm run test:long -- --shard=1/4
          - npm run test:long -- --shard=2/4
          - npm run test:long -- --shard=3/4
          - npm run test:long -- --shard=4/4
    steps:
      - uses: actions/checkout@v7
        with:
          # tests read the released commits
          fetch-depth: 0
          persist-credentials: false
      - run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
          micromamba-binary-path: /usr/local/bin/micromamba
      - run: sh .ci/install
      - run: ${{ matrix.command }}

  # Every combination, and the growth of every page: too slow for each push
  full:
    name: full ${{ matrix.shard }}/6
    if: github.event_name == 'schedule'
    runs-on: ubuntu-latest
    container:
      image: node:26-bookworm
      options: --init --shm-size=1g --cap-add SYS_ADMIN --security-opt apparmor=unconfined
    timeout-minutes: 300
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4, 5, 6]
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      - run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
          micromamba-binary-path: /usr/local/bin/micromamba
      - run: sh .ci/install
      - run: npm run test:long -- --full --shard=${{ matrix.shard }}/6
