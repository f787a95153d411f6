// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Spring passes a path on with its comment, its prefix and every variable without braces. */
class PathPropertiesTest {
  @ParameterizedTest
  @CsvSource({
    "orders # the volume, a comment",
    "file:/volume, is a URL",
    "/volume/$HOSTNAME, is not expanded",
    "@data.directory@, is not expanded"
  })
  void refusesADataDirectoryThatMeansAnotherOne(String directory, String cause) {
    Map<String, Object> variables = Map.of(
        "QUORATE_ID", "n1",
        "QUORATE_CLUSTER", "orders",
        "QUORATE_SEEDS", "n1=127.0.0.1:1",
        "QUORATE_DATA_DIRECTORY", directory);
    assertThatThrownBy(
            () -> new StarterSettings(Applications.environment(variables)).ofServer(Map.of()))
        .hasMessageContaining(cause);
  }
}
