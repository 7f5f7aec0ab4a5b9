# The suites of .ci/run, as parallel jobs: docs/manual/testing.md
name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    name: ${{ matrix.command }}
    runs-on: ubuntu-latest
    # .ci/install and the tests take PostgreSQL, Chromium and other programs from Debian
    container:
      image: node:24-bookworm
      options: --init --shm-size=1g
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        command:
          - npm test
          - npm run test:long -- --shard=1/4
          - npm run test:long -- --shard=2/4
          - npm run test:long -- --shard=3/4
          - npm run test:long -- --shard=4/4
    steps:
      - uses: actions/checkout@v4
        with:
          # tests read the released commits
          fetch-depth: 0
          persist-credentials: false
      - run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - run: sh .ci/install
      - run: ${{ matrix.command }}
