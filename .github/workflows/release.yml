# Tests a tag, then builds and smoke-tests its artifacts. docs/internals/publishing.md has the steps that follow.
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
          python-version: '3.15'
      - uses: actions/setup-node@v5
        with:
          node-version: 26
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
            dist/target/*.tgz
            dist/target/*.cdx.json
            dist/target/SHA256SUMS
            dist/target/wheels
      - name: Keep the jars for Windows, which does not build from sources
        if: matrix.runner == 'ubuntu-24.04'
        uses: actions/upload-artifact@v4
        with:
          name: distribution
          retention-days: 1
          path: |
            dist/target/hedgerow
            dist/target/bom.json
            dist/target/wheels/hedgerow_client-*.whl

  windows:
    needs: package
    runs-on: windows-2025
    timeout-minutes: 45
    permissions:
      contents: read
      id-token: write
      attestations: write
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-python@v6
        with:
          python-version: '3.15'
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25.0.3
      - uses: actions/download-artifact@v5
        with:
          name: distribution
          path: dist/target
      - name: Package
        run: python dist/tools/artifacts.py (mkdir windows) (Get-Item dist/target/wheels/*.whl)
      - name: Smoke-test
        run: python dist/tools/smoke-test windows --keep
      - name: Run the scenarios
        run: '& "windows/smoke-test/new env/Scripts/python" testing/windows/scenarios.py'
      - name: Attest the provenance
        if: github.ref_type == 'tag'
        uses: actions/attest-build-provenance@v3
        with:
          subject-checksums: windows/SHA256SUMS
      - uses: actions/upload-artifact@v4
        with:
          name: hedgerow-windows
          path: |
            windows/*.cdx.json
            windows/SHA256SUMS
            windows/wheels

  image:
    needs: package
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v5
      - uses: actions/download-artifact@v5
        with:
          name: hedgerow-ubuntu-24.04
          path: dist/target
      - name: Build
        run: docker build --file dist/Dockerfile --tag hedgerow --build-arg "ARCHIVE=$(echo dist/target/*.tar.gz)" .
      - name: Smoke-test
        run: |
          docker run --detach --name hedgerow --read-only --memory 2g --env HEDGEROW_INSECURE=true hedgerow
          while [ "$(docker inspect --format '{{.State.Health.Status}}' hedgerow)" = starting ]; do sleep 1; done
          [ "$(docker inspect --format '{{.State.Health.Status}}' hedgerow)" = healthy ]
          docker exec hedgerow hedgerow import sky /opt/hedgerow/examples/flights/airports.csv --yes
          docker stop hedgerow
          [ "$(docker wait hedgerow)" = 0 ]
          docker save --output image.tar hedgerow
      - uses: actions/upload-artifact@v4
        with:
          name: image
          path: image.tar
