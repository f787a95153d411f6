# SPDX-License-Identifier: Apache-2.0
#
# Builds and signs the release of a tag. The result is a draft, because a published version cannot be changed.
name: Release
on:
  push:
    tags: ["v*"]
permissions:
  contents: write
jobs:
  release:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # The guards build the last release from the history.
          persist-credentials: false
      - name: Check the version and the project's address
        run: |
          version=$(sed -n 's,^  <version>\(.*\)</version>,\1,p' pom.xml)
          if [[ $GITHUB_REF_NAME != "v$version" || $version == *-SNAPSHOT ]]; then
            echo "::error::The tag $GITHUB_REF_NAME needs the same version without -SNAPSHOT, but pom.xml has $version."
            exit 1
          fi
          if grep -F quorate.example pom.xml raft-core/bom/pom.xml; then
            echo "::error::Replace quorate.example with the address of the project."
            exit 1
          fi
      # The guards run the last release on the JDK from which its users upgrade.
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 17
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - run: .ci/run tests guards
      - name: Build and sign
        env:
          GPG_PRIVATE_KEY: ${{ secrets.GPG_PRIVATE_KEY }}
          MAVEN_GPG_PASSPHRASE: ${{ secrets.GPG_PASSPHRASE }}
        run: |
          gpg --batch --import <<<"${GPG_PRIVATE_KEY:?the repository lacks this secret}"
          mvn -B -ntp -Prelease -Dmaven.test.skip -Dmaven.install.skip clean deploy
      - name: Pack
        run: |
          mkdir target/assets
          cp raft-transport-netty/cli/target/{quorate,quorate.jar} target/assets
          (cd target/release && zip -qr ../assets/release.zip io -x '*maven-metadata*')
          (cd target/assets && sha256sum quorate quorate.jar release.zip >SHA256SUMS)
      - name: Draft the release
        env:
          GH_TOKEN: ${{ github.token }}
        run: >-
          gh release create "$GITHUB_REF_NAME" target/assets/* --draft --verify-tag --title "Quorate ${GITHUB_REF_NAME#v}"
          --notes "Before you upgrade, read the [changelog]($GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$GITHUB_REF_NAME/docs/CHANGELOG.md)."
