// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.google.common.collect.ImmutableList;
import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Path;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Calendar;
import java.util.Collection;
import java.util.Collections;
import java.util.Date;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TimeZone;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Seeded values of nested types, among them many that JSON would change. */
@SuppressWarnings({
  "JavaUtilDate",
  "JdkObsolete",
  "NonApiType",
  "UnusedVariable",
  "FloatingPointLiteralPrecision"
})
final class RandomValues {
  static class Payment {
    long cents;
  }

  static final class Refund extends Payment {}

  static class Audited {
    private long version;
  }

  static final class Hiding extends Audited {
    private long version;
  }

  sealed interface Shape {}

  record Dot() implements Shape {}

  record Circle(double radius, Color color) implements Shape {}

  enum Corner implements Shape {
    LEFT
  }

  record Box<T>(T content) {}

  record Marked(
      @Since(2) int count,
      @Since(2) Integer limit,
      @Since(2) Boolean isOpen,
      @Since(3) String note,
      @Since(2) List<String> names,
      @Since(2) Optional<Long> bonus) {}

  record Sorted(List<Long> numbers) {
    Sorted {
      numbers = numbers == null ? new ArrayList<>() : numbers;
      numbers.removeIf(Objects::isNull);
      numbers.sort(null);
    }
  }

  static final class Settings {
    @Since(2)
    List<String> admins = new ArrayList<>();

    @Since(2)
    Long quota;
  }

  /** Each field is the declared type of one kind of value. */
  static final class Types {
    String text;
    Long number;
    Character letter;
    Float single;
    Double real;
    BigDecimal decimal;
    BigInteger large;
    Instant instant;
    Duration duration;
    LocalDateTime local;
    ZonedDateTime zoned;
    Date date;
    Timestamp timestamp;
    Calendar calendar;
    Pattern pattern;
    Random random;
    Path path;
    byte[] bytes;
    long[] numbers;
    Object anything;
    Number anyNumber;
    JsonNode document;
    Payment payment;
    Hiding hiding;
    Shape shape;
    Marked marked;
    Sorted sorted;
    Settings settings;
    Box<Payment> box;
    Optional<Optional<String>> optionals;
    Optional<Shape> optional;
    Optional<JsonNode> optionalDocument;
    List<Marked> list;
    List<List<Instant>> lists;
    Collection<String> collection;
    Set<Long> set;
    Set<Shape> shapes;
    HashSet<String> hashSet;
    TreeSet<String> treeSet;
    Queue<Long> queue;
    Map<String, Object> attributes;
    Map<Object, String> byAnything;
    Map<Long, Set<String>> sets;
    HashMap<String, Long> hashMap;
    SortedMap<String, Box<BigDecimal>> sortedMap;
    kotlin.Pair<String, Long> pair;
    kotlin.Unit unit;
  }

  static final List<Field> FIELDS = Stream.of(Types.class.getDeclaredFields())
      .filter(field -> !field.isSynthetic())
      .toList();

  private final Random random;

  RandomValues(long seed) {
    random = new Random(seed);
  }

  @SafeVarargs
  private <T> T oneOf(Supplier<? extends T>... choices) {
    return choices[random.nextInt(choices.length)].get();
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  Object of(java.lang.reflect.Type type) {
    if (type instanceof Class<?> plain && plain.isPrimitive()) {
      return plain == int.class ? (Object) random.nextInt(2) : (Object) real();
    } else if (random.nextInt(8) == 0) {
      return null;
    } else if (type instanceof ParameterizedType generic) {
      return ofGeneric((Class<?>) generic.getRawType(), generic.getActualTypeArguments());
    }
    return ofClass((Class<?>) type);
  }

  private double real() {
    return pick(List.of(0.0, -0.0, Double.NaN, 1 / 0.0, 2e23, random.nextGaussian()));
  }

  private long number() {
    return pick(List.of(0L, 1L, 17L, 33L, random.nextLong()));
  }

  private String text() {
    return pick(List.of("", "a", "A", "1", "Aa", "BB", "\"\\\n", "\ud83d", "\ud83d\ude00"));
  }

  private Instant instant() {
    return Instant.ofEpochSecond(random.nextLong() >> pick(List.of(10, 32)), random.nextInt(999));
  }

  private Date date() {
    return oneOf(
        () -> new Date(random.nextInt()),
        () -> new Timestamp(random.nextInt()),
        () -> Timestamp.from(Instant.ofEpochSecond(5, 1000)));
  }

  private Object ofClass(Class<?> type) {
    return switch (type.getSimpleName()) {
      case "String" -> text();
      case "Long" -> number();
      case "Integer" -> random.nextInt(2);
      case "Boolean" -> random.nextBoolean();
      case "Character" -> (text() + '\0').charAt(0);
      case "Float" -> (float) real();
      case "Double" -> real();
      case "BigDecimal" -> BigDecimal.valueOf(number(), pick(List.of(0, 2, 19, -9999, 1 << 30)));
      case "BigInteger" -> BigInteger.valueOf(number()).pow(3);
      case "Instant" -> instant();
      case "Duration" -> Duration.ofSeconds(number() / 2, random.nextInt());
      case "LocalDateTime" -> LocalDateTime.ofInstant(instant(), ZoneOffset.UTC);
      case "ZonedDateTime" -> instant().atZone(ZoneId.of(pick(List.of("Z", "UTC", "Asia/Tokyo"))));
      case "Date" -> date();
      case "Timestamp" -> Timestamp.from(Instant.ofEpochSecond(5, pick(List.of(0, 1000))));
      case "Calendar" ->
        new Calendar.Builder()
            .setTimeZone(TimeZone.getTimeZone(pick(List.of("UTC", "Asia/Tokyo"))))
            .setInstant(7)
            .build();
      case "Pattern" -> Pattern.compile("a", random.nextInt(2) * Pattern.DOTALL);
      case "Random" -> new Random(7);
      case "Path" -> Path.of(pick(List.of("a", "/a")));
      case "byte[]" -> text().getBytes(UTF_8);
      case "long[]" -> random.longs(random.nextInt(3)).toArray();
      case "Object" -> anything();
      case "Number" ->
        oneOf(this::number, this::real, random::nextInt, () -> new BigDecimal("0.10"));
      case "JsonNode" ->
        JsonNodeFactory.instance
            .objectNode()
            .set(
                text(),
                oneOf(
                    () -> new TextNode(text()),
                    () -> new LongNode(number()),
                    () -> new DecimalNode(new BigDecimal("1.123456789012345678"))));
      case "Payment" -> random.nextBoolean() ? new Payment() : new Refund();
      case "Hiding" -> hiding();
      case "Shape" -> oneOf(Dot::new, () -> new Circle(real(), Color.GREEN), () -> Corner.LEFT);
      case "Marked" -> record(type);
      case "Sorted" -> sorted();
      case "Settings" -> settings();
      case "Unit" -> kotlin.Unit.INSTANCE;
      default -> throw new AssertionError(type);
    };
  }

  private Object anything() {
    return oneOf(
        this::text,
        this::number,
        this::real,
        random::nextInt,
        this::instant,
        Dot::new,
        () -> Color.RED,
        () -> new BigDecimal("0.10"),
        () -> new UUID(1, 2),
        () -> collection(Collection.class, Object.class),
        () -> map(Map.class, String.class, Object.class));
  }

  private Hiding hiding() {
    Hiding value = new Hiding();
    value.version = random.nextInt(2);
    ((Audited) value).version = random.nextInt(2);
    return value;
  }

  private Sorted sorted() {
    Sorted value = new Sorted(new ArrayList<>(List.of(5L)));
    value.numbers().add(number());
    return value;
  }

  private Settings settings() {
    Settings value = new Settings();
    value.admins = oneOf(() -> null, List::of, () -> List.of("eve"));
    value.quota = (Long) of(Long.class);
    return value;
  }

  private Object record(Class<?> type) {
    try {
      return type.getDeclaredConstructors()[0].newInstance(Stream.of(type.getRecordComponents())
          .map(part -> of(part.getGenericType()))
          .toArray());
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  private Object ofGeneric(Class<?> raw, java.lang.reflect.Type[] arguments) {
    if (raw == Optional.class) {
      return Optional.ofNullable(of(arguments[0]));
    } else if (raw == Box.class) {
      return new Box<>(of(arguments[0]));
    } else if (raw == kotlin.Pair.class) {
      return new kotlin.Pair<>(of(arguments[0]), of(arguments[1]));
    }
    return Map.class.isAssignableFrom(raw)
        ? map(raw, arguments[0], arguments[1])
        : collection(raw, arguments[0]);
  }

  private Object collection(Class<?> raw, java.lang.reflect.Type of) {
    List<Object> all = Stream.generate(() -> of(of)).limit(random.nextInt(4)).toList();
    return instanceOf(
        raw,
        List.of(
            () -> all,
            () -> new ArrayList<>(all),
            () -> Arrays.asList(all.toArray()),
            () -> new LinkedList<>(all),
            () -> new ArrayDeque<>(all),
            () -> new kotlin.collections.ArrayDeque<>(all),
            () -> kotlin.collections.CollectionsKt.toList(all),
            () -> ImmutableList.copyOf(all),
            () -> new PriorityQueue<>(all),
            () -> new HashSet<>(all),
            () -> Set.copyOf(all),
            () -> new LinkedHashSet<>(all),
            () -> new TreeSet<>(all),
            () -> new TreeSet<>(all).descendingSet(),
            () -> Collections.unmodifiableSet(new TreeSet<>(all).descendingSet()),
            () -> Collections.unmodifiableSet(new LinkedHashSet<>(all)),
            () -> kotlin.collections.CollectionsKt.toSet(all)));
  }

  private Object map(Class<?> raw, java.lang.reflect.Type keys, java.lang.reflect.Type values) {
    Map<Object, Object> all = new LinkedHashMap<>();
    random.ints(random.nextInt(4)).forEach(_ -> all.put(of(keys), of(values)));
    return instanceOf(
        raw,
        List.of(
            () -> all,
            () -> new HashMap<>(all),
            () -> Map.copyOf(all),
            () -> new ConcurrentHashMap<>(all),
            () -> new TreeMap<>(all),
            () -> new TreeMap<>(all).descendingMap(),
            () -> Collections.synchronizedMap(new TreeMap<>(all).descendingMap()),
            () -> kotlin.collections.MapsKt.toMap(all)));
  }

  private Object instanceOf(Class<?> raw, List<Supplier<Object>> makers) {
    for (int tries = 0; tries < 50; tries++) {
      try {
        Object made = pick(makers).get();
        if (raw.isInstance(made)) {
          return made;
        }
      } catch (NullPointerException | ClassCastException unfit) {
        // This class cannot hold these elements.
      }
    }
    return null;
  }
}
