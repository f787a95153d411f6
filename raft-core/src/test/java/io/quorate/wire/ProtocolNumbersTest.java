// SPDX-License-Identifier: Apache-2.0
package io.quorate.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ProtocolNumbersTest {

  @Test
  @DisplayName("no two fields of requests and responses share a number")
  void clientFields() throws IllegalAccessException {
    assertDistinct(ClientFieldNumbers.class);
  }

  private static void assertDistinct(Class<?> numbers) throws IllegalAccessException {
    Map<Integer, String> names = new HashMap<>();
    for (Field constant : numbers.getFields()) {
      int number = constant.getInt(null);
      assertThat(names.put(number, constant.getName()))
          .as("another constant with the number %d of %s", number, constant.getName())
          .isNull();
    }
    assertThat(names).isNotEmpty();
  }
}
