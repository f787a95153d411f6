// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;

/** Compares the packaged {@code quorate.jar} with its notices, so a new dependency needs one. */
class BundledNoticesIT {
  @Test
  void everyBundledLibraryHasItsNotice() throws IOException {
    try (ZipFile jar = new ZipFile("target/quorate.jar")) {
      String notices = text(jar, "META-INF/THIRD-PARTY-NOTICES.txt");
      List<String> covered = notices
          .lines()
          .filter(line -> line.startsWith("Files: "))
          .flatMap(line -> Stream.of(line.split(" ")).skip(1))
          .toList();
      List<String> foreign = jar.stream()
          .map(ZipEntry::getName)
          .filter(name -> name.matches(".*(\\.class|/pom.xml|/native/.+)|google/.*\\.proto"))
          .map(name -> name.replaceFirst("^META-INF/versions/\\d+/", ""))
          .filter(name -> !name.matches("(META-INF/maven/)?io.quorate/.*"))
          .toList();

      assertThat(foreign)
          .filteredOn(name -> covered.stream().noneMatch(name::startsWith))
          .isEmpty();
      assertThat(covered)
          .allMatch(start -> foreign.stream().anyMatch(name -> name.startsWith(start)));
      assertThat(text(jar, "META-INF/LICENSE")).contains("Apache License");
      String ofSlf4j = text(jar, "META-INF/LICENSE.txt");
      String ofProtobuf =
          text(jar, "google/protobuf/any.proto").split("syntax =", 2)[0].replaceAll("(?m)^//", "");
      assertThat(notices).containsIgnoringWhitespaces(ofSlf4j, ofProtobuf);
    }
  }

  private static String text(ZipFile jar, String name) throws IOException {
    assertThat(jar.getEntry(name)).as(name).isNotNull();
    return new String(jar.getInputStream(jar.getEntry(name)).readAllBytes(), UTF_8);
  }
}
