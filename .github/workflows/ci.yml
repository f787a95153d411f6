# SPDX-License-Identifier: Apache-2.0
name: CI
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
jobs:
  pass:
    name: ${{ matrix.pass }}
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        pass: [tests, lint, slow, guards, spring, benchmark, coverage, campaigns, thorough]
    steps:
      - uses: actions/checkout@v4
        with:
          # The guards build earlier releases from the history.
          fetch-depth: ${{ matrix.pass == 'guards' && '0' || '1' }}
      - uses: actions/setup-java@v4
        if: matrix.pass == 'campaigns' || matrix.pass == 'thorough'
        with:
          distribution: temurin
          java-version: 25
      # The JDK that is installed last becomes the default.
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 17
      # Each pass downloads other dependencies, so each has a cache of its own.
      - uses: actions/cache@v4
        with:
          path: ~/.m2/repository
          key: maven-${{ matrix.pass }}-${{ hashFiles('**/pom.xml') }}
      - name: Install what the pass needs, such as zsh and Prometheus
        run: .ci/install ${{ matrix.pass }}
      - name: Run the pass
        run: .ci/run ${{ matrix.pass }}
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: test-reports-${{ matrix.pass }}
          path: '**/target/surefire-reports/'
