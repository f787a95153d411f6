// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.annotation.JsonValue;
import io.quorate.fixtures.Frozen;
import io.quorate.json.format.StoredJson;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Currency;
import java.util.Date;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.core.ResolvableType;

/**
 * The commands and results whose JSON each release has stored, as lines with a name and the JSON.
 * You may add samples, but never change a class or a value.
 */
@SuppressWarnings({"ArrayRecordComponent", "JavaUtilDate"})
final class FrozenJson {
  static final Frozen FILE = new Frozen(FrozenShop.MODULE, "json.txt");

  /** Further samples, for which each line of Jackson from 2.19 to 2.22 writes the same bytes. */
  static final Frozen EXTREMES = new Frozen(FrozenShop.MODULE, "json-extremes.txt");

  /**
   * The samples for which preview 3 has written other bytes on JDK 25. Later releases read them.
   */
  static final Frozen OF_JDK_25 = new Frozen(FrozenShop.MODULE, "json-jdk-25.txt");

  /** The {@link #digests}. */
  static final Frozen DIGESTS = new Frozen(FrozenShop.MODULE, "digests.txt");

  /** A value with the type that the state machine declares for it. */
  record Sample<T>(Class<T> type, @Nullable T value) {}

  sealed interface Command {}

  sealed interface Write extends Command {}

  record Put(String key, @Nullable String value) implements Write {
    public boolean isEmpty() {
      return value == null;
    }
  }

  @JsonTypeName("Remove")
  record Delete(String key) implements Write {}

  record Clear() implements Command {}

  record Batch(List<Write> writes, Optional<Command> then) implements Command {}

  enum Mode implements Command {
    FAST,
    SAFE {}
  }

  record Numbers(
      byte tiny,
      short small,
      int medium,
      long large,
      float single,
      double precise,
      double infinite,
      BigInteger huge,
      BigDecimal price,
      BigDecimal round,
      @Nullable Long missing) {}

  record Texts(String text, char letter, boolean flag, UUID id, URI link, Locale in, Currency of) {}

  record Times(
      Instant instant,
      Duration duration,
      Period period,
      LocalDate date,
      LocalTime time,
      LocalDateTime local,
      OffsetDateTime offset,
      ZonedDateTime zoned,
      ZoneId zone,
      Year year,
      YearMonth month,
      MonthDay birthday,
      DayOfWeek day,
      Date old) {}

  record Code(@JsonValue String value) {}

  record Box<T>(T content) {}

  record Containers(
      byte[] bytes,
      long[] numbers,
      Write[] writes,
      List<List<String>> nested,
      Set<String> ordered,
      Optional<String> present,
      Optional<String> absent,
      OptionalLong count,
      Box<Write> box) {}

  record Keys(
      Map<String, Write> byText,
      Map<Long, String> byNumber,
      Map<Mode, Integer> byEnum,
      Map<UUID, Boolean> byId,
      Map<Instant, Code> byTime,
      Map<Code, Long> byCode) {}

  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  record Annotated(
      @JsonProperty("user_name") String name,
      @JsonIgnore String hash,
      @JsonFormat(pattern = "HH:mm") LocalTime login,
      List<String> roles) {}

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
  @JsonSubTypes(@JsonSubTypes.Type(value = Account.class, name = "account"))
  abstract static class Entity {
    long id = 7;
  }

  /** A class without accessors, whose constructor sets only some of its fields. */
  static final class Account extends Entity {
    final String owner;
    long balance;
    transient int cached;

    @JsonCreator
    Account(String owner) {
      this.owner = owner;
    }
  }

  /** Values that some line of Jackson writes and then refuses to read. */
  record Extremes(Map<String, String> keys, BigDecimal digits) {}

  /** Types that later JDKs have sealed. */
  record Sealed(
      ZoneId region,
      List<ZoneId> zones,
      EnumSet<Mode> two,
      Map<String, EnumSet<Mode>> sets,
      Set<Mode> undeclared,
      InetAddress address,
      ByteBuffer buffer) {}

  /** A command that has got further fields. */
  record Extended(
      String queue,
      @OmitIfUnused int priority,
      @OmitIfUnused boolean urgent,
      @OmitIfUnused @Nullable String note,
      @OmitIfUnused List<String> tags) {
    Extended {
      tags = requireNonNullElse(tags, List.of());
    }
  }

  private FrozenJson() {}

  /** Returns a line with the digest of each sample, and one for the state of the shop. */
  static List<String> digests() {
    List<String> lines = new ArrayList<>(List.of("shop " + FrozenShop.filled().hash()));
    samples().forEach((name, sample) -> {
      StoredJson<Object> json = DefaultCodec.formatOf(ResolvableType.forClass(sample.type()));
      lines.add(name + " " + json.digest(requireNonNull(sample.value())));
    });
    return lines;
  }

  /** Returns the samples by their names. */
  static Map<String, Sample<?>> samples() {
    Put put = new Put("k", "v");
    Account account = new Account("ann");
    account.id = 8;
    account.balance = -5;
    Map<String, Sample<?>> all = new TreeMap<>();
    all.put("command", new Sample<>(Command.class, put));
    all.put("command-with-null", new Sample<>(Command.class, new Put("k", null)));
    all.put("command-without-fields", new Sample<>(Command.class, new Clear()));
    all.put("command-as-enum", new Sample<>(Command.class, Mode.SAFE));
    Batch batch = new Batch(List.of(put, new Delete("k")), Optional.of(Mode.FAST));
    all.put("nested-commands", new Sample<>(Command.class, batch));
    all.put("exact-type", new Sample<>(Put.class, put));
    all.put("result-long", new Sample<>(Long.class, Long.MIN_VALUE));
    all.put("result-text", new Sample<>(String.class, "text"));
    all.put("result-enum", new Sample<>(DayOfWeek.class, DayOfWeek.FRIDAY));
    all.put("result-bytes", new Sample<>(byte[].class, new byte[] {0, -1, 62, 63}));
    all.put("numbers", new Sample<>(Numbers.class, numbers()));
    all.put("texts", new Sample<>(Texts.class, texts()));
    all.put("times", new Sample<>(Times.class, times()));
    all.put("containers", new Sample<>(Containers.class, containers()));
    all.put("keys", new Sample<>(Keys.class, keys()));
    Annotated annotated = new Annotated("ann", "secret", LocalTime.of(1, 2, 3), List.of());
    all.put("annotations", new Sample<>(Annotated.class, annotated));
    all.put("class", new Sample<>(Entity.class, account));
    all.put("extremes", new Sample<>(Extremes.class, extremes()));
    all.put("sealed-in-jdk", new Sample<>(Sealed.class, sealed()));
    Extended unused = new Extended("q", 0, false, null, List.of());
    all.put("unused-fields", new Sample<>(Extended.class, unused));
    Extended used = new Extended("q", -1, true, "n", List.of(""));
    all.put("used-fields", new Sample<>(Extended.class, used));
    return all;
  }

  private static Extremes extremes() {
    Map<String, String> keys = new LinkedHashMap<>();
    for (String key : List.of("👍", "good \ud83d", "\udc4d", "\ud83dx", "\0", "\uffff")) {
      keys.put(key, key);
    }
    return new Extremes(keys, new BigDecimal("1.001").pow(365));
  }

  @SuppressWarnings("AddressSelection") // The address must have no name.
  private static Sealed sealed() {
    return new Sealed(
        ZoneId.of("Asia/Tokyo"),
        List.of(ZoneId.of("+02:00"), ZoneId.of("UTC")),
        EnumSet.allOf(Mode.class),
        Map.of("none", EnumSet.noneOf(Mode.class)),
        EnumSet.of(Mode.SAFE),
        new InetSocketAddress("127.0.0.1", 0).getAddress(),
        ByteBuffer.wrap(new byte[] {1, 2}));
  }

  private static Numbers numbers() {
    return new Numbers(
        Byte.MIN_VALUE,
        Short.MAX_VALUE,
        Integer.MIN_VALUE,
        Long.MAX_VALUE,
        0.1f,
        1.5e-7,
        Double.NEGATIVE_INFINITY,
        BigInteger.TWO.pow(70),
        new BigDecimal("1.50"),
        new BigDecimal("1E+3"),
        null);
  }

  private static Texts texts() {
    return new Texts(
        "\"ü\" \\ / \n\t\0 🔑",
        'ß',
        true,
        new UUID(1, -2),
        URI.create("urn:example:a%20b"),
        Locale.CANADA_FRENCH,
        Currency.getInstance("EUR"));
  }

  static Times times() {
    return new Times(
        Instant.ofEpochSecond(1_700_000_000, 123_456_789),
        Duration.ofHours(25).plusNanos(1),
        Period.of(1, 2, 3),
        LocalDate.of(2024, 2, 29),
        LocalTime.NOON,
        LocalDateTime.parse("2026-01-01T10:00:00.120"),
        OffsetDateTime.parse("2026-01-01T10:00-03:30"),
        ZonedDateTime.parse("2020-01-01T10:00+01:00[Europe/Paris]"),
        ZoneId.of("Asia/Tokyo"),
        Year.of(2026),
        YearMonth.of(2026, 3),
        MonthDay.of(12, 24),
        DayOfWeek.MONDAY,
        new Date(1_700_000_000_123L));
  }

  private static Containers containers() {
    return new Containers(
        new byte[] {1, 2, -3, -4},
        new long[] {1, -1},
        new Write[] {new Delete("a")},
        List.of(List.of("b", "a"), List.of()),
        new LinkedHashSet<>(List.of("z", "a", "m")),
        Optional.of("here"),
        Optional.empty(),
        OptionalLong.of(5),
        new Box<>(new Delete("b")));
  }

  private static Keys keys() {
    return new Keys(
        new LinkedHashMap<>(new TreeMap<>(Map.of("", new Delete("a"), "a.b", new Put("k", "v")))),
        new LinkedHashMap<>(new TreeMap<>(Map.of(-1L, "a", 2L, "b", 10L, "c"))),
        Map.of(Mode.SAFE, 1),
        Map.of(new UUID(3, 4), true),
        Map.of(Instant.EPOCH, new Code("a")),
        Map.of(new Code("b"), 2L));
  }
}
