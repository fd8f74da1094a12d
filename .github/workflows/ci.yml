name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: '17 2 * * *'
  workflow_call:

permissions:
  contents: read

concurrency:
  group: ${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - &java
        uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - &node
        uses: actions/setup-node@v5
        with:
          node-version: 26
      - &python
        uses: actions/setup-python@v6
        with:
          # The last is the default. Some libraries of the tests need the first, which .python-version names.
          python-version: |
            3.14
            3.15
      - run: ./hedgerow build --tests
      # The class paths of the tests name these absolute paths, and an artifact alone would lose modes and times.
      - run: tar --create --zstd --format=posix --absolute-names --file "$RUNNER_TEMP/build.tar.zst" "$PWD" ~/.m2/repository
      - uses: actions/upload-artifact@v4
        with:
          name: build
          path: ${{ runner.temp }}/build.tar.zst
          compression-level: 0
          retention-days: 1

  lint:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - *java
      - *node
      - *python
      - &download
        uses: actions/download-artifact@v5
        with:
          name: build
          path: ${{ runner.temp }}
      - &unpack
        name: Unpack the build, and mark it as current
        run: |
          tar --extract --absolute-names --file "$RUNNER_TEMP/build.tar.zst"
          touch target/built-tests dist/target/built
      - run: ./hedgerow lint

  test:
    needs: build
    strategy:
      fail-fast: false
      matrix:
        # The nightly run is one job, so that its coverage is complete.
        shard: ${{ fromJSON(github.event_name == 'schedule' && '["1/1"]' || '["1/4", "2/4", "3/4", "4/4"]') }}
    runs-on: ubuntu-24.04
    # --all takes several hours on two cores, and GitHub allows six.
    timeout-minutes: ${{ github.event_name == 'schedule' && 360 || 45 }}
    env:
      TIER: ${{ github.event_name == 'schedule' && '--all' || '--system' }}
      SHARD: ${{ matrix.shard }}
    steps:
      - *java
      - *node
      - *python
      - *download
      - *unpack
      - name: Test
        # The fault tests need root to create network namespaces and mounts.
        run: sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" .ci/run "$TIER" "--shard=$SHARD"
      - name: Keep reports, logs and coverage
        if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v4
        with:
          name: reports-${{ strategy.job-index }}
          path: |
            target/*.log
            target/test-logs
            target/test-reports
            target/coverage
