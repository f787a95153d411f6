// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SettingsTextTest {
  @Test
  void aPolicyShowsEverySetting() {
    assertThat(SnapshotPolicy.DEFAULT.toString())
        .contains(settingsOf(SnapshotPolicy.Builder.class));
  }

  @Test
  void aConfigShowsEverySetting() {
    assertThat(RaftConfig.builder().build().toString())
        .contains(settingsOf(RaftConfig.Builder.class))
        .contains("electionTimeout=PT1S", "snapshots=" + SnapshotPolicy.DEFAULT);
  }

  @Test
  void aPolicyShowsWhetherItAdapts() {
    SnapshotPolicy.Builder builder = SnapshotPolicy.builder().everyEntries(7);
    assertThat(builder.build().toString()).contains("everyEntries=7,", "adaptive=false");
    assertThat(builder.adaptive(true).build().toString()).contains("adaptive=true");
  }

  private static List<String> settingsOf(Class<?> builder) {
    return Stream.of(builder.getMethods())
        .filter(method -> method.getReturnType() == builder)
        .map(Method::getName)
        .map(name -> name + "=")
        .toList();
  }
}
