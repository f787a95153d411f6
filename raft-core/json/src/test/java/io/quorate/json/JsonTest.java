// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.annotation.JsonValue;
import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.model.Bytes;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class JsonTest {
  private static final Codec<Command> CODEC = JsonCodec.of(Command.class);

  sealed interface Command {}

  sealed interface Write extends Command {}

  record Put(String key, Instant at, Duration keep, Optional<BigDecimal> price) implements Write {
    public boolean isFree() {
      return price.isEmpty();
    }
  }

  @JsonTypeName("Remove")
  record Delete(String key) implements Write {}

  record Clear() implements Command {}

  record Batch(List<Write> writes) implements Command {}

  record Meet(ZonedDateTime time, Set<Mode> modes) implements Command {}

  enum Mode implements Command {
    FAST,
    SAFE {}
  }

  /** Logs contain these texts, so they must never change. */
  @Test
  void keepsItsFormat() {
    Put put = new Put(
        "k", Instant.ofEpochMilli(1), Duration.ofMinutes(1), Optional.of(new BigDecimal("1.50")));
    Meet meet =
        new Meet(ZonedDateTime.parse("2026-01-01T10:00+01:00[Europe/Paris]"), Set.of(Mode.SAFE));
    Map<Command, String> formats = Map.of(
        put,
        "{'@type':'Put','key':'k','at':'1970-01-01T00:00:00.001Z','keep':'PT1M','price':1.50}",
        new Clear(),
        "{'@type':'Clear'}",
        new Batch(List.of(new Delete("k"))),
        "{'@type':'Batch','writes':[{'@type':'Remove','key':'k'}]}",
        meet,
        "{'@type':'Meet','time':'2026-01-01T10:00:00+01:00[Europe/Paris]','modes':['SAFE']}",
        Mode.SAFE,
        "['Mode','SAFE']");
    formats.forEach((command, json) -> {
      assertThat(CODEC.encode(command).toUtf8()).isEqualTo(json.replace('\'', '"'));
      assertThat(CODEC.decode(CODEC.encode(command))).isEqualTo(command);
    });
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'@type':'Clear','since':1}",
        "{'@type':'java.lang.Thread'}",
        "{'key':'k'}",
        "{'@type':'Remove','key':'\\uD8x0'}",
        "{'@type':'Remove','key':'\\uD8",
        "{'@type':'Remove','key':'\\",
        "{'@type':'Clear'} 1"
      })
  void refusesWhatItDoesNotKnow(String json) {
    assertThatThrownBy(() -> CODEC.decode(Bytes.utf8(json.replace('\'', '"'))))
        .hasCauseInstanceOf(IOException.class);
  }

  @Test
  void readsACommandOfAnEarlierReleaseThatLacksAField() {
    assertThat(CODEC.decode(Bytes.utf8("{\"@type\":\"Put\",\"key\":\"k\"}")))
        .isInstanceOfSatisfying(Put.class, put -> assertThat(put.isFree()).isTrue());
  }

  @Test
  void keepsTheOrderOfASet() {
    Meet meet = new Meet(
        ZonedDateTime.parse("2026-01-01T10:00Z"),
        new LinkedHashSet<>(List.of(Mode.SAFE, Mode.FAST)));
    assertThat(((Meet) CODEC.decode(CODEC.encode(meet))).modes())
        .isInstanceOf(LinkedHashSet.class)
        .containsExactly(Mode.SAFE, Mode.FAST);
  }

  sealed interface Ambiguous {
    record Same() implements Ambiguous {}

    interface Other {
      record Same() implements Ambiguous {}
    }
  }

  @Test
  void refusesTwoClassesOfOneName() {
    assertThatThrownBy(() -> JsonCodec.of(Ambiguous.class).encode(new Ambiguous.Same()))
        .hasMessageContaining("have the same name");
  }

  static final class State {
    private Map<String, Command> commands = new LinkedHashMap<>();
    private List<Runnable> tasks = new ArrayList<>();
  }

  static final class Recorder extends JsonStateMachine<State, Command, Integer> {
    Recorder() {
      super(new State());
    }

    @Override
    public Integer apply(Entry<Command> entry) {
      // Jackson's default limit for a name is 50,000 characters.
      state().commands.put("k".repeat(60_000) + entry.index(), entry.command());
      return state().commands.size();
    }
  }

  @Test
  void aSnapshotHasTheStateOfItsMoment() throws IOException {
    Recorder recorder = new Recorder();
    recorder.apply(new Entry<>(1, 1, new Clear()));
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (var capture = recorder.snapshot()) {
      recorder.apply(new Entry<>(2, 1, Mode.FAST));
      capture.writeTo(out);
    }
    recorder.restore(new ByteArrayInputStream(out.toByteArray()));
    assertThat(recorder.state().commands.values()).containsExactly(new Clear());
  }

  @Test
  void writesNoSnapshotThatItCannotRead() {
    Recorder recorder = new Recorder();
    recorder.state().tasks.add(() -> {});
    assertThatThrownBy(() -> recorder.snapshot().writeTo(new ByteArrayOutputStream()))
        .hasMessageContaining("Runnable");
  }

  @Test
  void refusesAStateWhoseKeysItCannotRead() {
    assertThatThrownBy(() -> new JsonStateMachine<Map<Clear, Long>, Long, Long>(Map.of()) {
          @Override
          public Long apply(Entry<Long> entry) {
            return 0L;
          }
        })
        .hasMessageContaining("JSON cannot restore");
  }

  record Name(String value) {}

  record Code(@JsonValue String value) {}

  record ByName(Map<Name, Long> values) {}

  record ByOthers(Map<Code, Long> codes, Map<Instant, Long> times, Map<Mode, Long> modes) {}

  @Test
  void refusesAKeyThatWouldBeStoredAsItsToString() {
    assertThatThrownBy(
            () -> JsonCodec.of(ByName.class).encode(new ByName(Map.of(new Name("a"), 1L))))
        .hasMessageContaining("as the key of a map");
    assertRestores(
        ByOthers.class,
        new ByOthers(Map.of(new Code("a"), 1L), Map.of(Instant.EPOCH, 2L), Map.of(Mode.SAFE, 3L)));
  }

  @JsonIgnoreProperties(value = "name", ignoreUnknown = true)
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  record User(
      String name,
      @JsonIgnore String hash,
      @JsonProperty(access = JsonProperty.Access.WRITE_ONLY) String salt,
      @JsonFormat(pattern = "HH:mm") LocalTime login,
      List<String> roles) {
    @JsonProperty(access = JsonProperty.Access.READ_ONLY)
    boolean isGuest() {
      return roles.isEmpty();
    }
  }

  @Test
  void annotationsForTheWebRemoveNothing() {
    assertRestores(User.class, new User("a", "b", "c", LocalTime.of(1, 2, 3), List.of()));
    assertThatThrownBy(() -> JsonCodec.of(User.class).decode(Bytes.utf8("{\"since\":1}")))
        .hasMessageContaining("since");
  }

  private static <T> void assertRestores(Class<T> type, T value) {
    Codec<T> codec = JsonCodec.of(type);
    assertThat(codec.decode(codec.encode(value))).isEqualTo(value);
  }

  static final class Loose {
    Map<String, Collection<Long>> collections = new HashMap<>();
    TreeSet<Long> sorted = new TreeSet<>();
    Map<String, Object> objects = new HashMap<>();
  }

  static final class Holder extends JsonStateMachine<Loose, Long, Long> {
    Holder(Loose empty) {
      super(empty);
    }

    @Override
    public Long apply(Entry<Long> entry) {
      return 0L;
    }
  }

  static Stream<Consumer<Loose>> changesThatJsonLoses() {
    return Stream.of(
        state -> state.collections.put("a", new TreeSet<>()),
        state -> state.collections.put("a", new PriorityQueue<>()),
        state -> state.sorted = new TreeSet<>(Comparator.<Long>reverseOrder()),
        state -> state.objects.put("a", 5L),
        state -> state.objects.put("a", new Name("a")));
  }

  @ParameterizedTest
  @MethodSource("changesThatJsonLoses")
  void refusesAStateThatWouldComeBackWithOtherClasses(Consumer<Loose> change) {
    Holder holder = new Holder(new Loose());
    change.accept(holder.state());
    assertThatThrownBy(() -> holder.snapshot().writeTo(new ByteArrayOutputStream()))
        .hasMessageContaining("would change");
    assertThatThrownBy(() -> new Holder(holder.state()))
        .hasMessageContainingAll("JSON cannot restore", "- state.");
  }

  @Test
  void acceptsOtherClassesThatBehaveAlike() throws IOException {
    Holder holder = new Holder(new Loose());
    holder.state().collections.put("a", List.of(1L));
    holder.state().collections.put("b", Set.of(1L, 2L));
    holder.state().sorted.add(2L);
    holder.state().objects.put("a", Map.of("b", List.of(1, "c", 0.5)));
    holder.snapshot().writeTo(new ByteArrayOutputStream());
  }
}
