# SPDX-License-Identifier: Apache-2.0
name: CI
on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  pass:
    name: ${{ matrix.pass }}
    runs-on: ubuntu-24.04
    # The longest nightly pass takes about an hour on two cores.
    timeout-minutes: ${{ (github.event_name == 'push' || github.event_name == 'pull_request') && 45 || 120 }}
    strategy:
      fail-fast: false
      matrix:
        # A scheduled run, or one that is started by hand, has the passes of ".ci/run nightly".
        pass: >-
          ${{ fromJSON((github.event_name == 'push' || github.event_name == 'pull_request')
          && '["tests", "lint", "site", "guards", "spring", "benchmark", "browser", "coverage", "samples", "slow"]'
          || '["campaigns", "thorough", "fleet"]') }}
    steps:
      - uses: actions/checkout@v7
        with:
          # The guards build the last release from the history.
          fetch-depth: ${{ (matrix.pass == 'guards' || matrix.pass == 'thorough') && '0' || '1' }}
      # The guards run the last release on the JDK from which its users upgrade.
      - uses: actions/setup-java@v5
        if: matrix.pass == 'guards' || matrix.pass == 'thorough'
        with:
          distribution: temurin
          java-version: 17
      # The JDK that is installed last becomes the default.
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/setup-node@v6
        if: matrix.pass == 'site'
        with:
          node-version: 26
      - uses: mamba-org/setup-micromamba@v3
        if: matrix.pass == 'site'
      # Each pass downloads other dependencies, so each has a cache of its own.
      - uses: actions/cache@v6
        with:
          path: ~/.m2/repository
          key: maven-${{ matrix.pass }}-${{ hashFiles('**/pom.xml') }}
      - name: Install what the pass needs, such as zsh and Prometheus
        run: .ci/install ${{ matrix.pass }}
      - name: Run the pass
        run: .ci/run ${{ matrix.pass }}
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: test-reports-${{ matrix.pass }}
          path: '**/target/surefire-reports/'
