// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIdentityInfo;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.annotation.ObjectIdGenerators;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.json.format.CheckedSnapshots;
import io.quorate.json.format.FormatWalk;
import io.quorate.json.format.Reading;
import io.quorate.json.format.StoredJson;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.Currency;
import java.util.Date;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** What the walk over the declared types says, and that its repairs work. */
@SuppressWarnings({"UnusedVariable", "UnusedMethod"}) // Only Jackson uses them.
class UnstorableTypesTest {
  record Place(String host, int port) {}

  static class Disk {
    final String mount;
    final long size;

    Disk(String mount) {
      this(mount, 0);
    }

    Disk(String mount, long size) {
      this.mount = mount;
      this.size = size;
    }
  }

  interface Shape {}

  class Inner {
    Object outer() {
      return UnstorableTypesTest.this;
    }
  }

  static class Worker {
    List<Disk> disks = new ArrayList<>();
    Map<Place, Long> load = new HashMap<>();
    TreeSet<Place> sorted;
    Optional<Shape> shape;
    LongAdder calls;
    Random random;
    List<Inner> inner;

    @Since(2)
    int tries = 3;
  }

  static class Master {
    Map<String, Worker> workers = new HashMap<>();
  }

  sealed interface Command<R> extends TypedCommand<Master, R> {}

  sealed interface Question<R> extends TypedQuery<Master, R> {}

  record Reserve(BitSet slots) implements Command<List<Predicate<String>>> {
    @Override
    public List<Predicate<String>> apply(Master master, CommandContext context) {
      master.workers.computeIfAbsent("w", _ -> new Worker()).disks.add(new Disk("/", 1));
      return List.of();
    }
  }

  record Find(Runnable callback) implements Question<Long> {
    @Override
    public Long answer(Master master) {
      return 0L;
    }
  }

  private static TypedService<Master> service() {
    return TypedService.of(Master::new, Command.class, Question.class);
  }

  private static List<String> problemsOf(Class<?> type) {
    var json = StoredJson.of(type);
    var walk = new FormatWalk(json, record -> null);
    walk.describe(json.type(), "it");
    return walk.problems();
  }

  @Test
  void oneMessageNamesEachTypeWithItsPath() {
    assertThatThrownBy(() -> TypedTests.start(3, 1, service().withRemoteClients()))
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll(
            "state.workers[*].disks[*]: Disk has no constructor that JSON can call",
            "state.workers[*].load: Place cannot be the key of a map",
            "state.workers[*].sorted: JSON stores no comparator. Let Place implement Comparable",
            "state.workers[*].shape: Shape is abstract",
            "state.workers[*].calls: JSON cannot restore a java.util.concurrent.atomic.LongAdder",
            "state.workers[*].random: JSON cannot restore a java.util.Random",
            "state.workers[*].inner[*]: Inner is an inner class",
            "Worker#tries has @Since, so it must start as null, 0, false or empty",
            "command(Reserve).slots: JSON cannot restore a java.util.BitSet",
            "the result of Reserve[*]: JSON cannot restore a java.util.function.Predicate",
            "query(Find).callback: JSON cannot restore a java.lang.Runnable");
  }

  @Test
  void aServerDoesNotStartButIgnoresQueriesThatNobodyEncodes() {
    assertThatIllegalArgumentException()
        .isThrownBy(service()::newStateMachine)
        .withMessageContainingAll("Disk has no constructor", "the result of Reserve")
        .withMessageNotContaining("Runnable");
  }

  static class Shelf {
    transient Set<String> names = new HashSet<>();
    TreeMap<String, Disk> disks = new TreeMap<>();
    Map<String, Long> byAge = new LinkedHashMap<>(4, 1, true);
    Map<String, Long> named = new HashMap<>();
    Map<String, String> recent = new LinkedHashMap<>(4, 1, true);

    TreeMap<Long, String> bids = new TreeMap<>(Comparator.reverseOrder());
    Queue<String> guests = new LinkedBlockingQueue<>(2);
    Collection<String> tags = new HashSet<>();
    Object total = 5L;

    sealed interface Change extends TypedCommand<Shelf, Long> {}

    sealed interface Look extends TypedQuery<Shelf, Long> {}

    record Touch() implements Change {
      @Override
      public Long apply(Shelf shelf, CommandContext context) {
        return 0L;
      }
    }

    record Size() implements Look {
      @Override
      public Long answer(Shelf shelf) {
        return 0L;
      }
    }

    static final TypedService<Shelf> SERVICE =
        TypedService.of(Shelf::new, Change.class, Look.class);
  }

  @Test
  void theSameMessageNamesWhatTheEmptyStateLosesAndWhatItReallyHad() {
    assertThatIllegalArgumentException()
        .isThrownBy(Shelf.SERVICE::newStateMachine)
        .withMessageContainingAll(
            "Disk has no constructor",
            "state.names: a restore empties this transient field",
            "state.recent: it loses its access order",
            "state.byAge: it loses",
            "state.bids: it loses its comparator",
            "its state had the java.util.TreeMap that JSON gives it there",
            "state.guests: it loses its capacity",
            "state.tags: a java.util.HashSet comes back as a java.util.ArrayList",
            "state.total: a java.lang.Long comes back as a java.lang.Integer");
    assertThatIllegalArgumentException()
        .isThrownBy(Shelf.SERVICE.withSetup(shelf -> shelf.named.put("a", 1L))::newStateMachine)
        .withMessageContainingAll("Disk has no constructor", "the setup changes a stored field")
        .withMessageNotContaining("state.names");
  }

  record Stored(Map<String, Disk> disks) {}

  @Test
  void aSnapshotThatFailsNamesTheRepair() {
    var machine = new Machine<Stored>(new Stored(new HashMap<>())) {};
    machine.state().disks.put("a", new Disk("/", 1));
    assertThatThrownBy(machine::save)
        .hasMessageContaining("state.disks[*]: Disk has no constructor")
        .hasMessageNotContaining("transient");
    machine.state().disks.put(null, null);
    assertThatThrownBy(machine::save)
        .hasMessageContaining("state.disks[*]: a map has the key null");
  }

  static class Rack {
    Map<String, Rack> parts;
    List<String> hosts;
    List<String> sameHosts;
    Set<String> labels;
  }

  @Test
  void aSnapshotNamesAllDifferencesAtOnce() {
    Rack inner = new Rack();
    inner.labels = new TreeSet<>();
    inner.hosts = new ArrayList<>();
    inner.sameHosts = inner.hosts;
    Rack outer = new Rack();
    outer.parts = new TreeMap<>(Map.of("a", inner));
    var snapshots = new CheckedSnapshots<>(StoredJson.of(Rack.class), JsonSharing.WARN, "Rack");
    assertThatThrownBy(
            () -> snapshots.capture(outer, true).writeTo(OutputStream.nullOutputStream()))
        .hasMessageContainingAll(
            "state.parts: ", "state.parts[*].sameHosts: ", "state.parts[*].labels: ");
  }

  record Key(String host, int port) implements Comparable<Key> {
    @JsonValue
    String text() {
      return host + ":" + port;
    }

    @JsonCreator
    static Key parse(String text) {
      int colon = text.indexOf(':');
      return new Key(text.substring(0, colon), Integer.parseInt(text.substring(colon + 1)));
    }

    @Override
    public int compareTo(Key other) {
      return text().compareTo(other.text());
    }
  }

  static class RepairedDisk {
    String mount;

    private RepairedDisk() {}

    RepairedDisk(String mount, long size) {
      this.mount = mount + size;
    }
  }

  sealed interface Figure<T> {}

  record Dot<T>(T label) implements Figure<T> {}

  record Repaired(TreeMap<Key, RepairedDisk> disks, List<Figure<Key>> figures) {}

  @Test
  void theRepairsWork() {
    assertThat(problemsOf(Repaired.class)).isEmpty();
    Key key = new Key("a", 1);
    var value =
        new Repaired(new TreeMap<>(Map.of(key, new RepairedDisk("/", 1))), List.of(new Dot<>(key)));
    var codec = JsonCodec.of(Repaired.class);
    assertThat(codec.decode(codec.encode(value))).usingRecursiveComparison().isEqualTo(value);
  }

  enum Mode {
    SAFE,
    FAST {}
  }

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
  @JsonSubTypes(@JsonSubTypes.Type(Cat.class))
  abstract static class Animal {}

  static class Cat extends Animal {}

  @JsonIdentityInfo(generator = ObjectIdGenerators.IntSequenceGenerator.class)
  static class Link {
    Link next;
  }

  static class Created {
    final String name;
    final int size;

    @JsonCreator
    Created(@JsonProperty("name") String name, @JsonProperty("size") int size) {
      this.name = name;
      this.size = size;
    }
  }

  record Id(@JsonValue String text) {}

  record Square() implements Shape {}

  record Nested<T>(T value, List<Nested<T>> more) {}

  static class Everything {
    BigDecimal decimal;
    BigInteger integer;
    AtomicLong counter;
    AtomicReference<Place> reference;
    Map<UUID, URI> ids;
    NavigableMap<Instant, Duration> times;
    ConcurrentHashMap<LocalDate, ZonedDateTime> days;
    EnumMap<Mode, EnumSet<DayOfWeek>> modes;
    Map<Id, Locale> locales;
    Map<Long, Currency> currencies;
    PriorityQueue<Key> heap;
    ArrayDeque<Date> dates;
    Collection<Animal> animals;
    Iterable<Link> links;
    Map.Entry<String, Created> entry;
    Optional<ZoneId> zone;
    OptionalInt number;
    InetAddress address;
    InetSocketAddress socket;
    ByteBuffer buffer;
    Path path;
    byte[] bytes;
    long[][] table;
    Object anything;
    Number amount;
    CharSequence text;
    Void nothing;
    Nested<String> nested;

    @JsonDeserialize(as = Square.class)
    Shape shape;
  }

  @Test
  void nothingThatCanBeStoredIsNamed() {
    assertThat(problemsOf(Everything.class)).isEmpty();
  }

  static class Twice {
    List<String> names = new ArrayList<>();

    @JsonProperty
    List<String> getAllNames() {
      return names;
    }
  }

  @Test
  void aSecondGetterIsNamed() {
    assertThat(problemsOf(Twice.class)).singleElement().asString().contains("getAllNames");
  }

  record Slots(List<BitSet> used) {}

  @Test
  void aCodecRefusesOnlyContentThatItWouldLose() {
    var codec = JsonCodec.of(Slots.class);
    assertThatThrownBy(() -> codec.encode(new Slots(List.of(BitSet.valueOf(new long[] {7})))))
        .hasMessageContaining("Slots.used[*]: it comes back with another value");
    assertThat(codec.decode(codec.encode(new Slots(List.of()))).used()).isEmpty();
  }

  record Timed(Map<UUID, Instant> times) {}

  @Test
  void theSizeOfIdsAndTimesIsEstimatedWell() throws Exception {
    var value = new Timed(new HashMap<>());
    for (int i = 0; i < 100; i++) {
      value.times.put(new UUID(i, i), Instant.ofEpochMilli(1_800_000_000_001L + i));
    }
    var json = StoredJson.of(Timed.class);
    assertThat(json.measure(value, Reading.DIRECT).bytes() / (double) json.write(value).length)
        .isBetween(0.9, 1.1);
  }

  interface Name {
    @JsonValue
    String text();

    @JsonCreator
    static Name of(String text) {
      return () -> text;
    }
  }

  record Document(JsonNode any, ObjectNode fields, Name name) {}

  @Test
  void treesAndAbstractTypesWithACreatorCanBeStored() {
    assertThat(problemsOf(Document.class)).isEmpty();
  }

  record Failed(List<StackTraceElement> trace) {}

  @Test
  void aCodecAcceptsAStackTrace() {
    var codec = JsonCodec.of(Failed.class);
    StackTraceElement here = new Throwable().getStackTrace()[0];
    assertThat(codec.decode(codec.encode(new Failed(List.of(here)))).trace())
        .extracting(StackTraceElement::getMethodName)
        .containsExactly(here.getMethodName());
  }

  record Kinds(
      Collection<String> any,
      PriorityQueue<String> heap,
      ArrayDeque<String> queue,
      @JsonDeserialize(as = TreeMap.class) Map<String, Place> sorted) {}

  @Test
  void theFormatTellsCollectionsWithOtherDigestsApartAndLooksBehindARefinement() {
    var json = StoredJson.of(Kinds.class);
    var walk = new FormatWalk(json, record -> null);
    walk.describe(json.type(), "it");
    assertThat(walk.text())
        .contains(
            "any: Bag<String>", "heap: Bag<String>", "queue: List<String>", "Map<String, Place>");
  }
}
