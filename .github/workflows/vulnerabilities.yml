# Looks up the libraries that Hedgerow ships in the OSV database.
name: Vulnerabilities

on:
  pull_request:
    paths: ['**/pom.xml', server/console/package-lock.json]
  schedule:
    - cron: '41 4 * * 1'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  scan:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      - name: Build the distribution and its SBOM
        run: ./mvnw -B -Dformat=skip -Dmaven.test.skip=true --activate-profiles sbom --projects dist --also-make package
      - uses: google/osv-scanner-action/osv-scanner-action@v2.3.8
        with:
          scan-args: |-
            --lockfile=dist/target/bom.json
            --lockfile=server/console/package-lock.json
