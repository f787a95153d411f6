// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import com.fasterxml.jackson.annotation.JsonValue;
import io.quorate.Entry;
import io.quorate.json.JsonStateMachine;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Currency;
import java.util.Date;
import java.util.Deque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** A state with a field for each type that docs/use/json.md lists. */
final class StoredTypes {
  enum Color {
    RED,
    GREEN {},
    BLUE
  }

  sealed interface Shape {}

  record Dot() implements Shape {}

  record Line(double length, float width, BigDecimal price, char mark, Instant at, ZoneId zone)
      implements Shape {}

  record Group(List<Shape> parts, EnumSet<Color> colors, Map<String, Long> counts)
      implements Shape {}

  record Code(@JsonValue String value) {}

  record Box<T>(T content) {}

  boolean aBoolean;
  byte aByte;
  short aShort;
  char aChar;
  int anInt;
  long aLong;
  float aFloat;
  double aDouble;
  Boolean boxedBoolean;
  Byte boxedByte;
  Short boxedShort;
  Character boxedChar;
  Integer boxedInt;
  Long boxedLong;
  Float boxedFloat;
  Double boxedDouble;
  BigInteger bigInteger;
  BigDecimal bigDecimal;
  AtomicBoolean atomicBoolean;
  AtomicInteger atomicInteger;
  AtomicLong atomicLong;
  String string;
  UUID uuid;
  URI uri;
  Locale locale;
  Currency currency;
  Instant instant;
  Duration duration;
  Period period;
  LocalDate localDate;
  LocalTime localTime;
  LocalDateTime localDateTime;
  OffsetTime offsetTime;
  OffsetDateTime offsetDateTime;
  ZonedDateTime zonedDateTime;
  ZoneId zoneId;
  ZoneOffset zoneOffset;
  Year year;
  YearMonth yearMonth;
  MonthDay monthDay;
  DayOfWeek dayOfWeek;
  Date date;
  Color color;
  Shape shape;
  Code code;
  Box<Shape> box;
  Optional<Shape> optional = Optional.empty();
  OptionalInt optionalInt = OptionalInt.empty();
  OptionalLong optionalLong = OptionalLong.empty();
  OptionalDouble optionalDouble = OptionalDouble.empty();
  byte[] bytes;
  int[] ints;
  double[] doubles;
  Shape[] shapes;
  Collection<String> collection;
  List<Shape> list;
  ArrayList<List<Long>> arrayList;
  LinkedList<String> linkedList;
  Deque<String> deque;
  ArrayDeque<Long> arrayDeque;
  PriorityQueue<Long> priorityQueue;
  Set<Shape> set;
  HashSet<Shape> hashSet;
  LinkedHashSet<String> linkedHashSet;
  NavigableSet<Instant> navigableSet;
  TreeSet<String> treeSet;
  EnumSet<Color> enumSet;
  Map<String, Shape> map;
  HashMap<UUID, Set<Long>> hashMap;
  LinkedHashMap<Code, Integer> linkedHashMap;
  ConcurrentHashMap<Integer, String> concurrentMap;
  NavigableMap<Instant, String> navigableMap;
  TreeMap<Long, BigDecimal> treeMap;
  SortedMap<LocalDate, Long> sortedMap;
  EnumMap<Color, Shape> enumMap;

  static List<Field> fields() {
    return List.of(StoredTypes.class.getDeclaredFields()).stream()
        .filter(field -> !field.isSynthetic())
        .toList();
  }

  /** A state machine that tests fill directly. A subclass names the type of the state. */
  abstract static class Machine<S> extends JsonStateMachine<S, Long, Long> {
    Machine(S empty) {
      super(empty);
    }

    @Override
    public Long apply(Entry<Long> entry) {
      return 0L;
    }

    @Override
    public S state() {
      return super.state();
    }

    @Override
    public long digest() {
      return digestOfState();
    }

    byte[] save() throws IOException {
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      try (Capture capture = snapshot()) {
        capture.writeTo(out);
      }
      return out.toByteArray();
    }

    /** Takes a snapshot, and returns its warnings. */
    List<String> warningsOfSnapshot() {
      return Warnings.during(JsonStateMachine.class, () -> {
        try {
          save();
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
      });
    }

    void load(byte[] snapshot) throws IOException {
      restore(new ByteArrayInputStream(snapshot));
    }
  }
}
