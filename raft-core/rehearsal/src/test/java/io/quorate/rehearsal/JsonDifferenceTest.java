// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JsonDifferenceTest {
  private static @Nullable JsonDifference of(String one, String other) {
    return JsonDifference.of(one.getBytes(UTF_8), other.getBytes(UTF_8));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      {"a":1,"b":{"c":2}}          | { "b": {"c": 3}, "a": 1 }       | $.b.c       | 2       | 3
      {"m":{"7":{"s":"A"}}}        | {"m":{"7":{"s":"B"}}}           | $.m["7"].s  | "A"     | "B"
      {"a":1}                      | {"a":1,"b":[2]}                 | $.b         | missing | [2]
      {"a":1,"b":2}                | {"a":1}                         | $.b         | 2       | missing
      {"a":[1]}                    | {"a":{"b":1}}                   | $.a         | [1]     | {"b":1}
      {"a":"x\\"}","b":"ä"}        | {"a":"x\\"}","b":"ö"}           | $.b         | "ä"     | "ö"
      [1,2]                        | [2,2]                           | $[0]        | 1       | 2
      [1,3]                        | [1,2,3]                         | $[1]        | missing | 2
      [{"i":1},{"i":2,"n":5}]      | [{"i":2,"n":6},{"i":1}]         | $[1].n      | 5       | 6
      {"set":[1,2],"n":1}          | {"new":0,"set":[2,1],"n":-1e3}  | $.n         | 1       | -1e3
      {"queue":[1,2,3]}            | {"queue":[1,3,2]}               | $.queue[1]  | 2       | 3
      {"a":null}                   | {"a":0}                         | $.a         | null    | 0
      {}                           | {"ann":0}                       | $.ann       | missing | 0
      """)
  void findsTheFirstPathThatMatters(String one, String other, String path, String was, String is) {
    assertThat(of(one, other)).isEqualTo(new JsonDifference(path, was, is));
  }

  @Test
  void theOrderOfFieldsIsNoDifference() {
    assertThat(of("{\"a\":1,\"b\":[{}]}", "{\"b\":[{}],\"a\":1}")).isNull();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "12 ", "ann=5", "{a=1}", "[1,", "[1 2]", "{\"a\"}", "[\"a\\", "\0\1"})
  void otherFormatsHaveNoPath(String text) {
    assertThat(of(text, "[7]")).isNull();
  }

  @Test
  void hugeStructuresAreGivenUp() {
    assertThat(of("[".repeat(100_000) + "]".repeat(100_000), "[7]")).isNull();
    assertThat(of("[" + "1,".repeat(300_000) + "1]", "[7]")).isNull();
  }

  @Test
  void longAndUnprintableValuesAreCutAndEscaped() {
    assertThat(of("[\"\u2028" + "x".repeat(1000) + "\"]", "[7]"))
        .isEqualTo(new JsonDifference("$[0]", "\"?" + "x".repeat(76) + "...", "7"));
  }
}
