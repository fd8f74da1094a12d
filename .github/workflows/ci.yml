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
  test:
    runs-on: ubuntu-24.04
    # --all takes several hours on two cores, and GitHub allows six.
    timeout-minutes: ${{ github.event_name == 'schedule' && 360 || 90 }}
    env:
      TIER: ${{ github.event_name == 'schedule' && '--all' || '--system' }}
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/setup-node@v5
        with:
          node-version: 22
      - name: Install the programs of the tier
        run: sudo env "PATH=$PATH" testing/install-clients "$TIER" --programs
      - name: Test
        # The fault tests need root to create network namespaces and mounts.
        run: sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" .ci/run "$TIER"
      - name: Keep logs and coverage
        if: failure() || github.event_name == 'schedule'
        uses: actions/upload-artifact@v4
        with:
          name: reports
          path: |
            target/*.log
            target/test-logs
            target/coverage
