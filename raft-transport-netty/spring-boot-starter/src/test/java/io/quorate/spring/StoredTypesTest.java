// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Codec;
import io.quorate.json.JsonCodec;
import io.quorate.json.format.StoredJson;
import io.quorate.model.Bytes;
import io.quorate.spring.StoredTypes.Machine;
import java.lang.reflect.Field;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.BeanUtils;
import org.springframework.core.ResolvableType;

/** Each supported type comes back equal, and can be the type of a new field. */
@Tag("slow")
class StoredTypesTest {
  private static final int SEEDS = Integer.getInteger("json.seeds", 60);

  record Release1(String name) {}

  static final class OldBean {
    String name = "a";
  }

  record Plain<T>(String name, T added) {}

  record Omitting<T>(@OmitIfUnused T added, String name) {}

  static final class Bean<T> {
    String name = "a";

    @OmitIfUnused
    T added;
  }

  record Primitives(
      String name, boolean z, byte b, short s, char c, int i, long j, float f, double d) {}

  record OmittedPrimitives(
      String name,
      @OmitIfUnused boolean z,
      @OmitIfUnused byte b,
      @OmitIfUnused short s,
      @OmitIfUnused char c,
      @OmitIfUnused int i,
      @OmitIfUnused long j,
      @OmitIfUnused float f,
      @OmitIfUnused double d) {}

  private static final Release1 OLD_VALUE = new Release1("a");
  private static final StoredJson<Release1> OLD = json(Release1.class);
  private static final Codec<OldBean> OLD_BEAN = JsonCodec.of(OldBean.class);
  private static final Bytes OLD_BYTES = OLD.codec().encode(OLD_VALUE);

  private static <T> StoredJson<T> json(Class<?> type, ResolvableType... arguments) {
    return DefaultCodec.formatOf(ResolvableType.forClassWithGenerics(type, arguments));
  }

  @Test
  void eachStateComesBackEqual() throws Exception {
    var running = new Machine<StoredTypes>(new StoredTypes()) {};
    var restored = new Machine<StoredTypes>(new StoredTypes()) {};
    Set<Long> digests = new HashSet<>();
    for (int seed = 0; seed < SEEDS; seed++) {
      RandomValues values = new RandomValues(seed);
      for (Field field : StoredTypes.fields()) {
        field.set(running.state(), values.of(ResolvableType.forField(field)));
      }
      restored.load(running.save());
      for (Field field : StoredTypes.fields()) {
        assertThat(comparable(field.get(restored.state()), field))
            .as("%s with seed %d", field.getName(), seed)
            .isEqualTo(comparable(field.get(running.state()), field));
      }
      assertThat(restored.digest()).as("seed %d", seed).isEqualTo(running.digest());
      digests.add(running.digest());
    }
    assertThat(digests).hasSize(SEEDS);
  }

  /** Returns a form whose {@code equals} compares the content, and the order if there is one. */
  private static Object comparable(Object value, Field field) {
    Class<?> type = field.getType();
    if (type == HashSet.class || type == HashMap.class || value instanceof ConcurrentMap) {
      return value;
    } else if (value instanceof Collection<?> elements) {
      return new ArrayList<>(elements);
    } else if (value instanceof Map<?, ?> map) {
      return new ArrayList<>(map.entrySet());
    }
    return type.getSimpleName().startsWith("Atomic") ? value.toString() : value;
  }

  static Stream<Field> referenceTypes() {
    return StoredTypes.fields().stream().filter(field -> !field.getType().isPrimitive());
  }

  @ParameterizedTest
  @MethodSource("referenceTypes")
  void aNewFieldIsSafeUntilItIsUsed(Field field) {
    ResolvableType type = ResolvableType.forField(field);
    StoredJson<Plain<Object>> plain = json(Plain.class, type);
    StoredJson<Omitting<Object>> omitting = json(Omitting.class, type);
    Codec<Bean<Object>> bean =
        StoredTypesTest.<Bean<Object>>json(Bean.class, type).codec();

    Plain<Object> upgraded = plain.codec().decode(OLD_BYTES);
    assertThat(upgraded.name()).isEqualTo("a");
    assertThat(upgraded.added())
        .isIn(
            null,
            Optional.empty(),
            OptionalInt.empty(),
            OptionalLong.empty(),
            OptionalDouble.empty());
    assertThat(OLD.codec().decode(plain.codec().encode(upgraded))).isEqualTo(OLD_VALUE);
    assertThat(plain.digest(upgraded)).isEqualTo(OLD.digest(OLD_VALUE));
    assertThat(omitting.codec().encode(omitting.codec().decode(OLD_BYTES))).isEqualTo(OLD_BYTES);
    assertThat(bean.encode(bean.decode(OLD_BYTES))).isEqualTo(OLD_BYTES);

    RandomValues values = new RandomValues(1);
    int used = 0;
    for (int i = 0; i < 12; i++) {
      Object value = values.of(type);
      Bytes bytes = plain.codec().encode(new Plain<>("a", value));
      Bytes omitted = omitting.codec().encode(new Omitting<>(value, "a"));
      String added = bytes.toUtf8().replaceFirst("(?s).*?\"added\":(.*)}", "$1");
      if (added.matches("null|false|-?0(\\.0+)?(E.*)?|\"(\\\\u0000)?\"|\\[]|\\{}")) {
        assertThat(OLD.codec().decode(bytes)).isEqualTo(OLD_VALUE);
        assertThat(OLD_BEAN.decode(bytes).name).isEqualTo("a");
        assertThat(OLD.codec().decode(omitted)).isEqualTo(OLD_VALUE);
        assertThat(plain.digest(new Plain<>("a", value))).isEqualTo(OLD.digest(OLD_VALUE));
      } else {
        used++;
        assertThatThrownBy(() -> OLD.codec().decode(bytes)).hasMessageContaining("\"added\"");
        assertThatThrownBy(() -> OLD_BEAN.decode(omitted)).hasMessageContaining("\"added\"");
        assertThat(plain.digest(new Plain<>("a", value))).isNotEqualTo(OLD.digest(OLD_VALUE));
      }
    }
    assertThat(used).isPositive();
  }

  static Stream<Object> unusedValues() {
    return Stream.of(
        0,
        0L,
        0.0,
        false,
        '\0',
        "",
        List.of(),
        Map.of(),
        new byte[0],
        Optional.empty(),
        BigDecimal.ZERO,
        new AtomicLong(),
        EnumSet.noneOf(StoredTypes.Color.class));
  }

  @Test
  void eachUnusedValueGivesTheOldBytesAndTheOldDigest() {
    StoredJson<Omitting<Object>> json = json(Omitting.class, ResolvableType.forClass(Object.class));
    SoftAssertions.assertSoftly(softly -> unusedValues().forEach(value -> {
      Omitting<Object> next = new Omitting<>(value, "a");
      softly.assertThat(json.codec().encode(next)).as("%s", value).isEqualTo(OLD_BYTES);
      softly.assertThat(json.digest(next)).as("%s", value).isEqualTo(OLD.digest(OLD_VALUE));
    }));
  }

  @Test
  void aNewPrimitiveIsSafeUntilItIsUsed() {
    Object[] ones = {"a", true, (byte) 1, (short) 1, '1', 1, 1L, Float.MIN_VALUE, Double.MIN_VALUE};
    for (Class<?> type : List.of(Primitives.class, OmittedPrimitives.class)) {
      StoredJson<Object> json = json(type);
      Object upgraded = json.codec().decode(OLD_BYTES);
      Bytes unused = json.codec().encode(upgraded);
      assertThat(OLD.codec().decode(unused)).isEqualTo(OLD_VALUE);
      assertThat(unused.equals(OLD_BYTES)).isEqualTo(type == OmittedPrimitives.class);
      assertThat(json.digest(upgraded)).isEqualTo(OLD.digest(OLD_VALUE));
      for (int i = 1; i < ones.length; i++) {
        Object[] parts = {"a", false, (byte) 0, (short) 0, '\0', 0, 0L, 0f, 0d};
        parts[i] = ones[i];
        Object next = BeanUtils.instantiateClass(type.getDeclaredConstructors()[0], parts);
        Bytes used = json.codec().encode(next);
        assertThat(json.codec().decode(used)).isEqualTo(next);
        assertThat(json.digest(next)).isNotEqualTo(OLD.digest(OLD_VALUE));
        assertThatThrownBy(() -> OLD.codec().decode(used)).hasMessageContaining("Unrecognized");
      }
    }
  }

  interface Old {
    sealed interface Command {}

    record Clear() implements Old.Command {}

    record Order(Release1 item, Map<String, Release1> more) implements Old.Command {}
  }

  interface Next {
    sealed interface Command {}

    record Clear(List<String> only) implements Next.Command {}

    record Order(int rank, Plain<Long> item, Map<String, Plain<String>> more)
        implements Next.Command {}
  }

  @Test
  void aNewFieldMayBeAnywhere() {
    StoredJson<List<Old.Command>> old =
        json(List.class, ResolvableType.forClass(Old.Command.class));
    StoredJson<List<Next.Command>> next =
        json(List.class, ResolvableType.forClass(Next.Command.class));
    List<Old.Command> before =
        List.of(new Old.Clear(), new Old.Order(OLD_VALUE, Map.of("k", OLD_VALUE)));
    List<Next.Command> after = List.of(
        new Next.Clear(List.of()),
        new Next.Order(0, new Plain<>("a", 0L), Map.of("k", new Plain<>("a", ""))));
    assertThat(old.codec().decode(next.codec().encode(after))).isEqualTo(before);
    assertThat(next.digest(after)).isEqualTo(old.digest(before));
    assertThat(next.digest(next.codec().decode(old.codec().encode(before))))
        .isEqualTo(old.digest(before));
  }

  @Test
  void aValueThatOnlyContainsUnusedOnesIsUsed() {
    for (String value : List.of("[0]", "[[]]", "{\"k\":0}", "\"0\"", "\" \"", "1E-400")) {
      assertThatThrownBy(() -> OLD.codec().decode(Bytes.utf8("{\"added\":" + value + "}")))
          .hasMessageContaining("\"added\"");
    }
  }

  static final class Retrying {
    @OmitIfUnused
    int tries = 3;
  }

  @Test
  void refusesToOmitAFieldThatWouldComeBackWithItsInitializer() {
    assertThatThrownBy(() -> JsonCodec.of(Retrying.class).encode(new Retrying()))
        .hasMessageContaining("tries has @OmitIfUnused");
  }
}
