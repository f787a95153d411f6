// SPDX-License-Identifier: Apache-2.0
package io.quorate.model.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.quorate.model.ClusterConfiguration;
import io.quorate.model.MembershipChange;
import io.quorate.model.NodeId;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ParseTest {
  private static final NodeId A = NodeId.of("a");

  private static String saved(String text) {
    return "\uFEFF " + text + "\u00A0\r\n";
  }

  @ParameterizedTest
  @CsvSource({"30s,30000", "500 MS,500", "1.5h,5400000", "1m 30s,90000", "PT2S,2000", "0,0"})
  @DisplayName("reads durations as people write them")
  void durations(String text, long millis) {
    assertThat(Parse.duration(saved(text))).isEqualTo(Duration.ofMillis(millis));
    assertThat(Parse.duration(text, ChronoUnit.DAYS)).isEqualTo(Duration.ofMillis(millis));
  }

  @ParameterizedTest
  @CsvSource({
    "30,has no unit",
    "-1s,is negative",
    "PT-1S,is negative",
    "3 weeks,unknown unit",
    "'1,5s',is not a duration",
    "1m30,is not a duration",
    "'',is not a duration",
    "999999d,too large",
    "P999999D,too large",
    "0.1ns,too small"
  })
  @DisplayName("names the mistake in a duration")
  void wrongDurations(String text, String cause) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Parse.duration(text))
        .withMessageContaining(cause);
  }

  @Test
  @DisplayName("a number alone has the unit that the caller gives")
  void defaultUnit() {
    assertThat(Parse.duration("1.5\r", ChronoUnit.SECONDS)).isEqualTo(Duration.ofMillis(1500));
  }

  @ParameterizedTest
  @CsvSource({"4096,4096", "'4,096 B',4096", "64MiB,67108864", "64 mb,67108864", "1.5Ki,1536"})
  @DisplayName("reads sizes as people write them")
  void sizes(String text, long bytes) {
    assertThat(Parse.bytes(saved(text))).isEqualTo(bytes);
  }

  @ParameterizedTest
  @CsvSource({"'1,500GiB'", "1.000", "'1,5'", "-1", "9999999TiB", "64 MiBs", "MiB"})
  @DisplayName("refuses sizes that are wrong or ambiguous")
  void wrongSizes(String text) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Parse.bytes(text))
        .withMessageContaining(text);
  }

  @Test
  @DisplayName("a configuration gets addresses without spaces, which older releases cannot read")
  void storesCleanAddresses() {
    assertThat(ClusterConfiguration.ofVoters(Map.of(A, saved("a:1"))))
        .isEqualTo(ClusterConfiguration.ofVoters(Map.of(Parse.nodeId(saved("a")), "a:1")));
    assertThat(MembershipChange.NONE.addVoter(A, saved("a:1")))
        .isEqualTo(MembershipChange.NONE.addVoter(A, "a:1"));
  }
}
