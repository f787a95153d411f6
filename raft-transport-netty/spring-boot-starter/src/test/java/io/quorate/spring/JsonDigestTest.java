// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import io.quorate.StateMachine;
import io.quorate.json.format.StoredJson;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.core.ResolvableType;

class JsonDigestTest {
  sealed interface Step {}

  record Start() implements Step {}

  record Stop() implements Step {}

  enum Level {
    LOW,
    HIGH
  }

  record First(int count, String name, Step step, Level level) {}

  sealed interface Action {}

  @JsonTypeName("Start")
  record Begin() implements Action {}

  enum Height {
    MIDDLE,
    @JsonProperty("LOW")
    SMALL
  }

  record Second(
      Height level, Action step, @JsonProperty("name") String title, long count) {}

  record Any(Object value) {}

  private static long digest(Class<?> type, Object state) {
    return DefaultCodec.formatOf(ResolvableType.forClass(type)).digest(state);
  }

  @Test
  void isOnByDefault() {
    assertThat(FrozenShop.filled().digest()).isEqualTo(FrozenShop.filled().hash());
    assertThat(digest(Any.class, new Any(null))).isNotEqualTo(StateMachine.NO_DIGEST);
  }

  /** Servers store digests, and compare them with those of other releases. */
  @Test
  void neverChanges() {
    assertThat(FrozenShop.filled().hash()).isEqualTo(4926386438028029269L);
    List<Long> digests = Stream.of(
            "annotations",
            "class",
            "containers",
            "extremes",
            "keys",
            "nested-commands",
            "numbers",
            "sealed-in-jdk",
            "texts")
        .map(FrozenJson.samples()::get)
        .map(sample -> digest(sample.type(), sample.value()))
        .toList();
    assertThat(digests)
        .containsExactly(
            -8886503859888046629L,
            -4359209759791847768L,
            50140186138825233L,
            6576301379136942789L,
            -5877859175589519340L,
            7255742687551472199L,
            -2302752130678064414L,
            9771145829810519L,
            -3722228386488395156L);
  }

  @Test
  void survivesTheChangesOfAClassThatKeepItsJson() {
    assertThat(digest(Second.class, new Second(Height.SMALL, new Begin(), "a", -1)))
        .isEqualTo(digest(First.class, new First(-1, "a", new Start(), Level.LOW)));
  }

  @Test
  void ignoresWhatAReleaseWithoutTheFieldIgnores() {
    assertThat(Stream.of(Optional.of(0), Optional.of(false), Optional.of(""), -0.0)
            .map(value -> digest(Any.class, new Any(value))))
        .containsOnly(digest(Any.class, new Any(null)));
  }

  @Test
  void ignoresTheOrderOfSetsAndMaps() {
    Map<String, Set<Long>> one = new LinkedHashMap<>();
    one.put("b", new LinkedHashSet<>(List.of(2L, 1L)));
    one.put("a", Set.of());
    assertThat(digest(Any.class, new Any(one)))
        .isEqualTo(digest(
            Any.class, new Any(new TreeMap<>(Map.of("a", Set.of(), "b", Set.of(1L, 2L))))));
  }

  @Test
  void tellsSimilarStatesApart() {
    StoredJson<Any> json = DefaultCodec.formatOf(ResolvableType.forClass(Any.class));
    assertThat(Stream.of(
                "Aa",
                "BB",
                "\0",
                "\0\0",
                List.of(0),
                List.of(0, 0),
                List.of(1, 2),
                List.of(2, 1),
                List.of(List.of(1), List.of(2)),
                List.of(List.of(1, 2), List.of()),
                Set.of(1, 4),
                Set.of(2, 3),
                Map.of("a", 0),
                Map.of("a", 1, "b", 2),
                Map.of("a", 2, "b", 1),
                Map.of(1, 2),
                Map.of(2, 1),
                new byte[3],
                new byte[4],
                new First(0, "a", new Start(), null),
                new First(0, "a", new Stop(), null),
                new First(0, "a", null, Level.LOW),
                new First(0, "a", null, null))
            .map(value -> json.digest(new Any(value))))
        .doesNotHaveDuplicates();
  }
}
