// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import static java.util.Map.entry;

import java.lang.reflect.Array;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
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
import java.util.Arrays;
import java.util.Collection;
import java.util.Currency;
import java.util.Date;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.beans.BeanUtils;
import org.springframework.core.CollectionFactory;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;

/** Draws values of the {@link StoredTypes} from a seed, with a liking for extremes. */
@SuppressWarnings("JavaUtilDate")
final class RandomValues {
  private final Random random;
  private final Map<Class<?>, Supplier<?>> scalars;

  RandomValues(long seed) {
    random = new Random(seed * 0x9e3779b97f4a7c15L);
    scalars = Map.ofEntries(
        entry(Boolean.class, random::nextBoolean),
        entry(Byte.class, () -> (byte) number()),
        entry(Short.class, () -> (short) number()),
        entry(Character.class, this::character),
        entry(Integer.class, () -> (int) number()),
        entry(Long.class, this::number),
        entry(Float.class, () -> pick((float) real(), Float.intBitsToFloat(random.nextInt()))),
        entry(Double.class, this::real),
        entry(BigInteger.class, this::big),
        entry(BigDecimal.class, () -> new BigDecimal(big(), pick(0, 2, -3, 1500))),
        entry(AtomicBoolean.class, () -> new AtomicBoolean(random.nextBoolean())),
        entry(AtomicInteger.class, () -> new AtomicInteger((int) number())),
        entry(AtomicLong.class, () -> new AtomicLong(number())),
        entry(String.class, this::text),
        entry(UUID.class, () -> new UUID(number(), number())),
        entry(URI.class, () -> URI.create(pick("urn:a:b%20c", "../ü?q#f", ""))),
        entry(Locale.class, () -> Locale.forLanguageTag(pick("de", "fr-CA", "zh-Hant-TW", ""))),
        entry(Currency.class, () -> Currency.getInstance(pick("EUR", "JPY"))),
        entry(Instant.class, () -> pick(instant(), instant(), Instant.MIN, Instant.MAX)),
        entry(Duration.class, () -> Duration.ofSeconds(number() / 2, pick(0, 1, 999_999_999))),
        entry(Period.class, () -> Period.of((int) number(), (int) number(), (int) number())),
        entry(LocalDate.class, () -> pick(zoned().toLocalDate(), LocalDate.MIN, LocalDate.MAX)),
        entry(LocalTime.class, () -> pick(zoned().toLocalTime(), LocalTime.MIN, LocalTime.MAX)),
        entry(LocalDateTime.class, () -> pick(zoned().toLocalDateTime(), LocalDateTime.MAX)),
        entry(OffsetTime.class, () -> zoned().toOffsetDateTime().toOffsetTime()),
        entry(OffsetDateTime.class, () -> pick(zoned().toOffsetDateTime(), OffsetDateTime.MIN)),
        entry(ZonedDateTime.class, this::zoned),
        entry(ZoneId.class, this::zone),
        entry(ZoneOffset.class, () -> zoned().getOffset()),
        entry(Year.class, () -> Year.of(pick(2026, 0, -5, 12, Year.MAX_VALUE))),
        entry(YearMonth.class, () -> YearMonth.of(pick(2026, 0, -5, 12, 10_000), 2)),
        entry(MonthDay.class, () -> MonthDay.from(zoned())),
        entry(Date.class, () -> new Date(instant().toEpochMilli())),
        entry(OptionalInt.class, () -> pick(OptionalInt.empty(), OptionalInt.of((int) number()))),
        entry(OptionalLong.class, () -> pick(OptionalLong.empty(), OptionalLong.of(number()))),
        entry(OptionalDouble.class, () -> pick(OptionalDouble.empty(), OptionalDouble.of(real()))));
  }

  Object of(ResolvableType type) {
    return draw(type, 0);
  }

  private Object draw(ResolvableType type, int depth) {
    Class<?> raw = ClassUtils.resolvePrimitiveIfNecessary(type.toClass());
    int size = depth > 3 ? 0 : pick(0, 1, 2, depth == 0 ? 14 : 3);
    if (scalars.containsKey(raw)) {
      return scalars.get(raw).get();
    } else if (raw.isEnum()) {
      return pick(raw.getEnumConstants());
    } else if (raw.isArray()) {
      Object array = Array.newInstance(raw.getComponentType(), size);
      for (int i = 0; i < size; i++) {
        Array.set(array, i, draw(type.getComponentType(), depth + 1));
      }
      return array;
    } else if (raw == Optional.class) {
      return size == 0 ? Optional.empty() : Optional.of(draw(type.getGeneric(0), depth + 1));
    } else if (Collection.class.isAssignableFrom(raw)) {
      return collection(type, size, depth);
    } else if (Map.class.isAssignableFrom(raw)) {
      return map(type, size, depth);
    } else if (raw.isSealed()) {
      return draw(ResolvableType.forClass(pick(raw.getPermittedSubclasses())), depth);
    }
    Object[] parts = Stream.of(raw.getRecordComponents())
        .map(RecordComponent::getGenericType)
        .map(part -> draw(ResolvableType.forType(part, type), depth + 1))
        .toArray();
    return BeanUtils.instantiateClass(raw.getDeclaredConstructors()[0], parts);
  }

  private Collection<Object> collection(ResolvableType type, int size, int depth) {
    Class<?> raw = type.toClass();
    Collection<Object> all;
    if (raw == Collection.class || raw == Deque.class) {
      all = new ArrayDeque<>();
    } else if (raw == HashSet.class) {
      all = new HashSet<>(1024); // A restored set has another capacity, and so another order.
    } else {
      all = CollectionFactory.createCollection(raw, type.getGeneric(0).toClass(), 1);
    }
    for (int i = 0; i < size; i++) {
      all.add(draw(type.getGeneric(0), depth + 1));
    }
    if (raw == Set.class) {
      return pick(all, new HashSet<>(all), Set.copyOf(all));
    }
    return raw == List.class ? pick(all, List.copyOf(all), Arrays.asList(all.toArray())) : all;
  }

  private Map<Object, Object> map(ResolvableType type, int size, int depth) {
    Class<?> raw = type.toClass();
    Map<Object, Object> all = raw == HashMap.class
        ? new HashMap<>(1024)
        : CollectionFactory.createMap(raw, type.getGeneric(0).toClass(), 1);
    for (int i = 0; i < size; i++) {
      all.put(draw(type.getGeneric(0), depth + 1), draw(type.getGeneric(1), depth + 1));
    }
    return raw == Map.class ? pick(all, new HashMap<>(all), Map.copyOf(all)) : all;
  }

  private long number() {
    return pick(0L, 1L, -1L, Long.MIN_VALUE, Long.MAX_VALUE, random.nextLong(), random.nextLong());
  }

  private double real() {
    return pick(
        0.0,
        -0.0,
        0.1,
        Double.NaN,
        Double.NEGATIVE_INFINITY,
        Double.MIN_VALUE,
        Double.longBitsToDouble(random.nextLong()));
  }

  private BigInteger big() {
    return new BigInteger(pick(0, 8, 70, 70, 70, 4000), random)
        .multiply(BigInteger.valueOf(pick(1, -1)));
  }

  private char character() {
    return pick('a', ' ', '\0', '"', '\\', '\n', 'ß', '\ud83d', '\udc4d', (char) random.nextInt());
  }

  private String text() {
    StringBuilder text = new StringBuilder(pick("", "", "👍", "null", "@type", "\\uD83D"));
    for (int i = random.nextInt(4); i > 0; i--) {
      text.append(character());
    }
    return text.toString();
  }

  private Instant instant() {
    return Instant.ofEpochSecond(
        random.nextLong(-4_000_000_000L, 9_000_000_000L), pick(0, 1, 120_000_000));
  }

  private ZoneId zone() {
    return ZoneId.of(pick("Z", "UTC", "GMT+2", "-03:30", "+01:02:03", "Europe/Paris"));
  }

  private ZonedDateTime zoned() {
    // In Paris, the clocks show the time of the second instant twice.
    return pick(instant(), instant(), Instant.parse("2025-10-26T01:30:00Z")).atZone(zone());
  }

  @SafeVarargs
  private <T> T pick(T... values) {
    return values[random.nextInt(values.length)];
  }
}
