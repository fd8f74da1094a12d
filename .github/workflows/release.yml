# Tests a tag, then builds and smoke-tests its artifacts. Publishing them is the owner's step.
name: Release

on:
  push:
    tags: ['v*']
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/ci.yml

  package:
    needs: test
    strategy:
      fail-fast: false
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm, macos-15]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 45
    permissions:
      contents: read
      id-token: write
      attestations: write
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-python@v6
        with:
          python-version: '3.13'
      - name: Install the pinned JDK
        run: |
          root=$PWD
          say() { echo "$1"; }
          die() { echo "$1" && exit 1; }
          source dist/tools/toolchain.sh
          install_temurin
          echo "JAVA_HOME=$(dirname "$(find "$toolchain/temurin" -name release)")" >>"$GITHUB_ENV"
      - name: Package
        run: ./hedgerow package
      - name: Smoke-test
        run: dist/tools/smoke-test dist/target
      - name: Attest the provenance
        if: github.ref_type == 'tag'
        uses: actions/attest-build-provenance@v3
        with:
          subject-checksums: dist/target/SHA256SUMS
      - uses: actions/upload-artifact@v4
        with:
          name: hedgerow-${{ matrix.runner }}
          path: |
            dist/target/*.tar.gz
            dist/target/*.cdx.json
            dist/target/SHA256SUMS
            dist/target/wheels
