// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Lists;
import io.quorate.Codec;
import io.quorate.json.format.StoredJson;
import io.quorate.model.Bytes;
import java.lang.reflect.Field;
import java.math.BigDecimal;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Calendar;
import java.util.Collection;
import java.util.Collections;
import java.util.Date;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.SortedSet;
import java.util.Spliterator;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** What arrives has the content and the order of what was sent, or the sender gets an exception. */
@SuppressWarnings({"JavaUtilDate", "NonApiType"})
class ExactCodecTest {
  private static final int SEEDS = Boolean.getBoolean("quorate.thorough") ? 3000 : 150;

  static List<Field> types() {
    return RandomValues.FIELDS;
  }

  @ParameterizedTest
  @MethodSource("types")
  void aRandomValueComesBackAlikeOrIsRefused(Field field) {
    Codec<Object> codec =
        new StoredJson<>(types -> types.constructType(field.getGenericType())).codec();
    for (int seed = 0; seed < SEEDS; seed++) {
      Object value = new RandomValues(seed * 0x9e3779b9L).of(field.getGenericType());
      Bytes json;
      try {
        json = codec.encode(value);
      } catch (IllegalArgumentException refusal) {
        assertThat(refusal).hasMessageStartingWith("JSON would change ");
        continue;
      }
      Object copy = codec.decode(json);
      assertThat(isAlike(value, copy))
          .as("seed %d: %s arrives as %s", seed, value, copy)
          .isTrue();
    }
  }

  /** The twin of the codec's comparison, by what a receiver can observe. */
  private static boolean isAlike(Object sent, Object got) {
    if (sent == null || got == null) {
      return sent == null && got == null;
    } else if (sent instanceof Map<?, ?> map && got instanceof Map<?, ?> copy) {
      return isAlike(map.keySet(), copy.keySet())
          && map.keySet().stream().allMatch(key -> isAlike(map.get(key), copy.get(key)));
    } else if (sent instanceof Collection<?> all && got instanceof Collection<?> copy) {
      return hasSameElements(all, copy);
    } else if (sent instanceof Optional<?> one && got instanceof Optional<?> other) {
      return isAlike(one.orElse(null), other.orElse(null));
    } else if (sent instanceof Date one && got instanceof Date other) {
      return one.toInstant().equals(other.toInstant());
    } else if (sent instanceof Calendar one && got instanceof Calendar other) {
      return one.compareTo(other) == 0 && one.getTimeZone().equals(other.getTimeZone());
    } else if (sent instanceof Random one && got instanceof Random other) {
      return one.nextLong() == other.nextLong();
    } else if (sent instanceof Pattern one && got instanceof Pattern other) {
      return one.flags() == other.flags() && one.pattern().equals(other.pattern());
    } else if (sent.getClass() != got.getClass()) {
      return false;
    }
    boolean isOwn = sent.getClass().getNestHost() == RandomValues.class && !(sent instanceof Enum);
    return isOwn ? hasSameFields(sent, got) : Objects.deepEquals(sent, got);
  }

  private static boolean hasSameElements(Collection<?> sent, Collection<?> got) {
    boolean isHashed =
        sent instanceof Set && !sent.spliterator().hasCharacteristics(Spliterator.ORDERED);
    List<Object> left = new ArrayList<>(got);
    for (Object element : sent) {
      int at = 0;
      while (isHashed && at < left.size() && !isAlike(element, left.get(at))) {
        at++;
      }
      if (at == left.size() || !isAlike(element, left.remove(at))) {
        return false;
      }
    }
    return left.isEmpty() && !(sent instanceof SortedSet<?> set && set.comparator() != null);
  }

  private static boolean hasSameFields(Object sent, Object got) {
    return Stream.<Class<?>>iterate(sent.getClass(), Objects::nonNull, Class::getSuperclass)
        .flatMap(type -> Stream.of(type.getDeclaredFields()))
        .allMatch(field -> {
          try {
            field.setAccessible(true);
            return isAlike(field.get(sent), field.get(got));
          } catch (IllegalAccessException e) {
            throw new AssertionError(e);
          }
        });
  }

  record Point(int x, int y) {}

  record Tags(Set<String> names) {
    Tags {
      names = Set.copyOf(names);
    }
  }

  static final class Order {
    List<String> list;
    Collection<Long> collection;
    Set<String> set;
    Set<Integer> numbers;
    Set<Point> points;
    Set<Set<Integer>> sets;
    Set<Color> colors;
    HashSet<String> hashSet;
    Map<String, Long> map;
    Map<UUID, Long> byId;
    List<Map.Entry<String, Long>> entries;
    Tags tags;
    Object anything;
    List<JsonNode> documents;
    Date date;
  }

  private static final Codec<Order> CODEC = JsonCodec.of(Order.class);

  private static String jsonOf(Consumer<Order> change) {
    Order order = new Order();
    change.accept(order);
    return CODEC
        .encode(order)
        .toUtf8()
        .replaceAll("\"\\w+\":null,?|^\\{|}$", "")
        .replaceAll(",$", "")
        .replace('"', '\'');
  }

  private static Arguments writes(String json, Consumer<Order> change) {
    return arguments(json, change);
  }

  static Stream<Arguments> ordinaryValues() {
    TreeMap<String, Long> map = new TreeMap<>(Map.of("b", 1L, "a", 2L));
    return Stream.of(
        writes("'list':['b','a']", o -> o.list = List.of("b", "a")),
        writes("'list':['b',null]", o -> o.list = Stream.of("b", null).toList()),
        writes("'list':['b','a']", o -> o.list = Arrays.asList("b", "a")),
        writes("'list':['b']", o -> o.list = new ArrayList<>(List.of("b", "a")).subList(0, 1)),
        writes("'list':['a','b']", o -> o.list = Lists.reverse(Arrays.asList("b", "a"))),
        writes("'list':[]", o -> o.list = kotlin.collections.CollectionsKt.emptyList()),
        writes("'collection':[2,1]", o -> o.collection = map.values()),
        writes("'collection':[1,17,2]", o -> o.collection = Set.of(2L, 17L, 1L)),
        writes("'set':['a','b']", o -> o.set = map.keySet()),
        writes("'set':['a','b']", o -> o.set = new TreeSet<>(map.keySet())),
        writes("'set':['b','a']", o -> o.set = new LinkedHashSet<>(List.of("b", "a"))),
        writes("'set':['b','a']", o -> o.set = ImmutableSet.of("b", "a")),
        writes("'set':['Aa','BB']", o -> o.set = new HashSet<>(List.of("BB", "Aa"))),
        writes(
            "'set':['Aa','BB']",
            o -> o.set = Collections.unmodifiableSet(new HashSet<>(List.of("BB", "Aa")))),
        writes("'set':['b','q']", o -> o.set = new HashMap<>(Map.of("q", 1, "b", 1)).keySet()),
        writes("'hashSet':['b','q']", o -> o.hashSet = new HashSet<>(List.of("q", "b"))),
        writes("'numbers':[1,17,2]", o -> o.numbers = new HashSet<>(List.of(17, 2, 1))),
        writes(
            "'points':[{'x':1,'y':9},{'x':2,'y':0}]",
            o -> o.points = Set.of(new Point(2, 0), new Point(1, 9))),
        writes("'sets':[[1,4],[2,3]]", o -> o.sets = Set.of(Set.of(3, 2), Set.of(4, 1))),
        writes("'colors':['RED','GREEN']", o -> o.colors = EnumSet.of(Color.GREEN, Color.RED)),
        writes("'colors':['GREEN','RED']", o -> o.colors = Set.of(Color.GREEN, Color.RED)),
        writes(
            "'map':{'b':1,'q':2}", o -> o.map = new ConcurrentHashMap<>(Map.of("q", 2L, "b", 1L))),
        writes("'map':{'a':2}", o -> o.map = map.headMap("b")),
        writes(
            "'byId':{'" + new UUID(0, 2) + "':1,'" + new UUID(0, 16) + "':1}",
            o -> o.byId = new HashMap<>(Map.of(new UUID(0, 16), 1L, new UUID(0, 2), 1L))),
        writes("'entries':[{'a':2},{'b':1}]", o -> o.entries = new ArrayList<>(map.entrySet())),
        writes("'tags':{'names':['a','b','c']}", o -> o.tags = new Tags(Set.of("c", "a", "b"))),
        writes(
            "'anything':{'a':[1,0.5,'x',true],'b':9000000000}",
            o -> o.anything = Map.of("b", 9_000_000_000L, "a", List.of(1, 0.5, "x", true))),
        writes(
            "'documents':[{'b':1,'a':'x'}]",
            o -> o.documents =
                List.of(JsonNodeFactory.instance.objectNode().put("b", 1).put("a", "x"))),
        writes("'date':'1970-01-01T00:00:00.001+00:00'", o -> o.date = new Timestamp(1)));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("ordinaryValues")
  void anOrdinaryValueKeepsItsOrderUnlessItIsAHashTable(String json, Consumer<Order> change) {
    assertThat(jsonOf(change)).isEqualTo(json);
  }

  private static Arguments refused(String message, Consumer<Order> change) {
    return arguments(message, change);
  }

  static Stream<Arguments> changedValues() {
    TreeMap<String, Long> anyCase = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    return Stream.of(
        refused(
            "anything: a java.lang.Long comes back as a java.lang.Integer", o -> o.anything = 5L),
        refused(
            "anything[*]: a java.math.BigDecimal",
            o -> o.anything = Map.of("secret", new BigDecimal("0.10"))),
        refused("anything: a java.util.TreeSet comes", o -> o.anything = new TreeSet<>()),
        refused("map: it loses its comparator", o -> o.map = anyCase),
        refused("map: it loses its comparator", o -> o.map = Collections.unmodifiableMap(anyCase)),
        refused("set: it loses its comparator", o -> o.set = anyCase.keySet()),
        refused(
            "hashSet: it loses its order", o -> o.hashSet = new LinkedHashSet<>(List.of("a", "b"))),
        refused("map: a map has the key null", o -> o.map = Collections.singletonMap(null, 1L)),
        refused(
            "date: it comes back with another value",
            o -> o.date = Timestamp.from(Instant.ofEpochSecond(0, 1000))));
  }

  record Jobs(Queue<Integer> queue) {}

  @Test
  void aQueueMustNotLoseItsPriorities() {
    Jobs jobs = new Jobs(new PriorityQueue<>(List.of(5, 1, 4, 2, 3)));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> JsonCodec.of(Jobs.class).encode(jobs))
        .withMessageContaining("queue: it loses its priorities");
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("changedValues")
  void aRefusalNamesTheField(String message, Consumer<Order> change) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> jsonOf(change))
        .withMessageStartingWith("JSON would change Order." + message)
        .withMessageNotContaining("secret");
  }

  record Nest(Set<Nest> inner) {}

  @Test
  @Timeout(60) // Sorting each level twice would take 2^100 steps.
  void setsOfSetsAreSortedOnce() {
    Nest nest = new Nest(null);
    for (int i = 0; i < 100; i++) {
      // The order of Set.of differs between runs, so each run gets both.
      Nest empty = new Nest(Set.of());
      nest = new Nest(i % 2 == 0 ? Set.of(nest, empty) : Set.of(empty, nest));
    }
    assertThat(JsonCodec.of(Nest.class).encode(nest).size()).isPositive();
  }

  record Counts(Map<String, Long> byKey) {}

  @Test
  void theCodecKeepsNoKeyOfWhatItHasRead() {
    Codec<Counts> codec = JsonCodec.of(Counts.class);
    Bytes json = codec.encode(new Counts(Map.of("key", 1L)));

    assertThat(codec.decode(json).byKey().keySet().iterator().next())
        .isNotSameAs(codec.decode(json).byKey().keySet().iterator().next());
  }
}
