// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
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
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * What a command may store in a replay, and what fails it. <b>These verdicts are a stored
 * format</b>: servers replay their logs with them. Add examples, but never move or change one.
 */
@SuppressWarnings({
  "JavaUtilDate",
  "JdkObsolete",
  "NonApiType",
  "DoubleBraceInitialization",
  "serial",
  "ArrayRecordComponent",
  "AssignmentExpression"
})
class VerdictTest {
  private static final TypedService<Shop> SERVICE = TypedService.of(
          Shop::new, Command.class, Question.class)
      .withSetup(shop -> shop.index.putAll(shop.items));

  private static final List<String> SHARED = new ArrayList<>(List.of("static"));

  static class Item {
    String name = "";
    List<String> tags = new ArrayList<>();
  }

  static final class Special extends Item {
    int discount = 5;
  }

  record Order(int id, List<String> lines) {}

  record Frozen(List<String> lines) {
    Frozen {
      lines = List.copyOf(lines);
    }
  }

  record Bounded(List<String> lines) {
    Bounded {
      if (lines.size() > 1) {
        throw new IllegalArgumentException("too many lines");
      }
    }
  }

  static final class Key implements Comparable<Key> {
    int number;

    @Override
    public int compareTo(Key other) {
      return Integer.compare(number, other.number);
    }
  }

  /** Its set stays untracked, and its constructor has no code. */
  record Ranking(ConcurrentSkipListSet<Key> keys) {}

  static final class Seat {
    int taken;
  }

  record Booking(Seat seat) {
    Booking {
      if (++seat.taken > 2) {
        throw new IllegalArgumentException("overbooked");
      }
    }
  }

  /** Its constructor has no code, but that of its part has. */
  record Trip(Booking booking) {}

  static final class Shop {
    Trip trip;
    Ranking ranking = ranking();
    TreeMap<String, Item> items = new TreeMap<>(Map.of("a", new Item()));
    Map<String, Item> sold = new HashMap<>();
    Item featured;
    Map<String, Order> orders = new HashMap<>();
    List<Order> queue = new ArrayList<>();
    Frozen frozen;
    Bounded bounded = new Bounded(new ArrayList<>(List.of("one")));
    List<String> names = new ArrayList<>(List.of("b", "a"));
    List<String> others;
    Set<String> set;
    Set<Map.Entry<String, Integer>> entries;
    LinkedHashSet<String> ordered = new LinkedHashSet<>(List.of("b", "a"));
    LinkedHashMap<String, Integer> ranks = new LinkedHashMap<>(Map.of("a", 1));
    LinkedList<String> linked = new LinkedList<>(List.of("b", "a"));
    SortedSet<String> sorted = new TreeSet<>();
    TreeSet<Key> keys = new TreeSet<>();
    Map<String, Integer> counts = new HashMap<>();
    Map<Object, Integer> byAny = new HashMap<>();
    Queue<String> waiting = new LinkedList<>();
    PriorityQueue<String> heap = new PriorityQueue<>();
    kotlin.collections.ArrayDeque<String> ofKotlin = new kotlin.collections.ArrayDeque<>();
    Object any;
    Date date;
    byte[] bytes;
    byte[] sameBytes;
    long[] numbers;
    long[] sameNumbers;
    double ratio;
    BigDecimal price;
    String text;
    Optional<Item> optional = Optional.empty();
    transient Map<String, Item> index = new HashMap<>();
  }

  private static Key key(int number) {
    Key key = new Key();
    key.number = number;
    return key;
  }

  private static Ranking ranking() {
    return new Ranking(new ConcurrentSkipListSet<>(List.of(key(1), key(5))));
  }

  /** Each change with the field that its failure names, or with null if it stays. */
  enum Example {
    UNMODIFIABLE_LIST(null, shop -> shop.others = List.of("x")),
    LIST_OF_A_STREAM(null, shop -> shop.others = shop.names.stream().sorted().toList()),
    LIST_OF_AN_ARRAY(null, shop -> shop.others = Arrays.asList("x", null)),
    LINKED_LIST(null, shop -> shop.others = new LinkedList<>(shop.names)),
    WRAPPED_COPY(
        null, shop -> shop.others = Collections.unmodifiableList(new ArrayList<>(shop.names))),
    HASH_SET(null, shop -> shop.set = new HashSet<>(List.of("q", "b", "aa"))),
    SET_OF(null, shop -> shop.set = Set.of("q", "b", "aa")),

    MAP_OF(null, shop -> shop.counts = Map.of("q", 1, "b", 2)),
    MAP_THAT_REJECTS_NULL(
        null, shop -> shop.counts = new ConcurrentHashMap<>(Map.of("q", 1, "b", 2))),
    NULL_VALUE(null, shop -> shop.counts.put("a", null)),
    DOUBLE_BRACES(
        null,
        shop -> shop.others = new ArrayList<>() {
          {
            add("x");
          }
        }),
    STATIC_LIST(null, shop -> shop.others = List.copyOf(SHARED)),
    MOVED_OBJECT(null, shop -> shop.sold.put("a", shop.items.remove("a"))),
    MOVED_THROUGH_THE_INDEX(null, shop -> {
      shop.featured = shop.index.remove("a");
      shop.items.clear();
    }),
    MOVED_LIST(null, shop -> {
      shop.others = shop.names;
      shop.names = null;
    }),
    SHARED_FOR_A_MOMENT(null, shop -> {
      shop.featured = shop.items.get("a");
      shop.featured = null;
    }),
    SHARED_RECORD(null, shop -> {
      shop.queue.add(new Order(1, new ArrayList<>(List.of("x"))));
      shop.orders.put("a", shop.queue.get(0));
    }),
    SHARED_BYTES(null, shop -> shop.bytes = shop.sameBytes = new byte[] {1}),
    RECORD_THAT_COPIES(null, shop -> shop.frozen = new Frozen(shop.names)),
    COPY_OF_A_REVERSED_LIST(null, shop -> shop.names = new ArrayList<>(shop.names.reversed())),
    COPY_OF_A_REVERSED_MAP(null, shop -> shop.counts = new LinkedHashMap<>(shop.ranks.reversed())),
    WRAPPED_SEQUENCED_KEYS(
        null, shop -> shop.set = Collections.unmodifiableSet(shop.ranks.sequencedKeySet())),
    WRAPPED_SEQUENCED_ENTRIES(
        null, shop -> shop.entries = Collections.unmodifiableSet(shop.ranks.sequencedEntrySet())),

    INTEGER_AS_AN_OBJECT(null, shop -> shop.any = 5),
    MAP_AS_AN_OBJECT(null, shop -> shop.any = Map.of("q", List.of(1), "b", true)),
    NOT_A_NUMBER(null, shop -> shop.ratio = Double.NaN),
    DECIMAL(null, shop -> shop.price = new BigDecimal("1.500")),
    HALF_A_CHARACTER(null, shop -> shop.text = "\ud83d"),
    DATE(null, shop -> shop.date = new Date(5)),
    KEY_THAT_STAYS_IN_ORDER(null, shop -> {
      shop.keys.addAll(List.of(key(1), key(5)));
      shop.keys.first().number = 2;
    }),

    EQUAL_KEYS_IN_A_RECORD("Shop.ranking", shop -> shop.ranking.keys.first().number = 5),
    EQUAL_KEYS_IN_A_NEW_RECORD("Shop.ranking", shop -> {
      shop.ranking = ranking();
      shop.ranking.keys.first().number = 5;
    }),
    CHANGED_BY_AN_INNER_CONSTRUCTOR(
        "Shop.trip", shop -> shop.trip = new Trip(new Booking(new Seat()))),
    NULL_KEY("Shop.counts", shop -> shop.counts.put(null, 1)),
    NULL_KEY_IN_A_NEW_MAP("Shop.counts", shop -> shop.counts = Collections.singletonMap(null, 1)),
    NUMBER_AS_ANY_KEY("Shop.byAny", shop -> shop.byAny.put(1, 1)),
    COMPARATOR("Shop.sorted", shop -> shop.sorted = new TreeSet<>(Comparator.reverseOrder())),
    COMPARATOR_BEHIND_A_MAP(
        "Shop.counts", shop -> shop.counts = new TreeMap<>(String.CASE_INSENSITIVE_ORDER)),
    COMPARATOR_OF_A_HEAP(
        "Shop.heap", shop -> shop.heap = new PriorityQueue<>(Comparator.reverseOrder())),
    SORTED_SET_AS_A_SET("Shop.set", shop -> shop.set = new TreeSet<>(shop.names)),
    DEQUE_OF_KOTLIN("Shop.ofKotlin", shop -> shop.ofKotlin.addFirst("x")),
    HEAP_AS_A_QUEUE("Shop.waiting", shop -> shop.waiting = new PriorityQueue<>()),
    BOUNDED_QUEUE("Shop.waiting", shop -> shop.waiting = new ArrayBlockingQueue<>(2)),
    ORDER_OF_ACCESS("Shop.counts", shop -> shop.counts = new LinkedHashMap<>(4, 1, true)),
    SUBCLASS("Shop.items[*]", shop -> shop.items.put("b", new Special())),
    SUBCLASS_IN_AN_OPTIONAL("Shop.optional", shop -> shop.optional = Optional.of(new Special())),
    OBJECT_IN_TWO_PLACES("Shop.sold[*]", shop -> shop.sold.put("a", shop.items.get("a"))),
    OBJECT_OF_THE_INDEX("Shop.featured", shop -> shop.featured = shop.index.get("a")),
    NEW_OBJECT_TWICE(
        "Shop.sold[*]", shop -> shop.sold.putAll(Map.of("a", shop.featured = new Item()))),
    LIST_IN_TWO_PLACES("Shop.others", shop -> shop.others = shop.names),
    LIST_IN_A_RECORD_TOO("Order.lines", shop -> shop.queue.add(new Order(1, shop.names))),
    ARRAY_IN_TWO_PLACES("Shop.sameNumbers", shop -> shop.numbers = shop.sameNumbers = new long[1]),
    VIEW_OF_KEYS("Shop.set", shop -> shop.set = shop.items.keySet()),
    REVERSED_LIST("Shop.names", shop -> shop.names = shop.names.reversed()),
    REVERSED_LIST_OF_A_STREAM(
        "Shop.others",
        shop -> shop.others = shop.names.stream().sorted().toList().reversed()),
    REVERSED_LINKED_LIST("Shop.linked", shop -> shop.linked = shop.linked.reversed()),
    REVERSED_MAP("Shop.counts", shop -> shop.counts = shop.ranks.reversed()),
    REVERSED_SET("Shop.set", shop -> shop.set = shop.ordered.reversed()),
    WRAPPED_STORED_LIST(
        "Shop.others", shop -> shop.others = Collections.unmodifiableList(shop.names)),
    LONG_AS_AN_OBJECT("Shop.any", shop -> shop.any = 5L),
    RECORD_AS_AN_OBJECT("Shop.any", shop -> shop.any = new Frozen(List.of())),
    CYCLE("Shop.any", shop -> {
      List<Object> ring = new ArrayList<>();
      ring.add(ring);
      shop.any = ring;
    }),
    REJECTED_BY_ITS_CONSTRUCTOR("Shop.bounded", shop -> shop.bounded.lines.add("two")),
    KEY_OUT_OF_ORDER("Shop.keys", shop -> {
      shop.keys.addAll(List.of(key(1), key(5)));
      shop.keys.first().number = 9;
    });

    private final String field;

    @SuppressWarnings("ImmutableEnumChecker")
    private final Consumer<Shop> change;

    Example(String field, Consumer<Shop> change) {
      this.field = field;
      this.change = change;
    }
  }

  sealed interface Command extends TypedCommand<Shop, Void> {}

  sealed interface Question extends TypedQuery<Shop, String> {}

  record Store(Example example) implements Command {
    @Override
    public Void apply(Shop shop, CommandContext context) {
      example.change.accept(shop);
      return null;
    }
  }

  /** Changes each collection that it finds, and so shows its class, its order and any sharing. */
  record Probe() implements Command {
    @Override
    public Void apply(Shop shop, CommandContext context) {
      Stream.of(shop.others, shop.set, shop.names)
          .filter(Objects::nonNull)
          .forEach(all -> all.add("0"));
      shop.queue.forEach(order -> order.lines.add("0"));
      shop.counts.put("0", null);
      if (shop.bytes != null) {
        shop.bytes[0]++;
      }
      shop.text = Arrays.asList(
              shop.others, shop.set, shop.counts, shop.any, shop.orders, shop.ofKotlin)
          .toString();
      return null;
    }
  }

  record Index() implements Question {
    @Override
    public String answer(Shop shop) {
      return shop.index.keySet() + " " + shop.index.get("a").equals(shop.items.get("a"));
    }
  }

  @ParameterizedTest
  @EnumSource
  void aCommandLeavesWhatARestoreWouldOrFails(Example example) throws IOException {
    var live = new BareReplica<>(SERVICE).withoutStrictChecks();
    long before = live.machine.digest();
    String outcome = live.outcomeOf(new Store(example));
    if (example.field == null) {
      assertThat(outcome).isEqualTo("null");
    } else {
      assertThat(outcome).startsWith("failed: a restore would change " + example.field);
      assertThat(live.machine.digest()).isEqualTo(before);
      assertThat(live.ask(new Index())).isEqualTo("\"[a] true\"");
    }
    var restored = new BareReplica<>(SERVICE).withoutStrictChecks();
    restored.restoreFrom(live);
    assertThat(List.of(live.apply(new Probe()), restored.apply(new Probe()))).containsOnly("null");
    assertThat(live.machine.state().text).isEqualTo(restored.machine.state().text);
    assertThat(live.machine.digest()).isEqualTo(restored.machine.digest());
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.MATCH_ALL, names = "REVERSED_.*")
  void theRefusalOfAReversedViewNamesTheRepair(Example example) {
    assertThat(new BareReplica<>(SERVICE).outcomeOf(new Store(example)))
        .contains("a view of")
        .containsIgnoringCase("store a copy");
  }

  @ParameterizedTest
  @EnumSource(names = {"REVERSED_MAP", "REVERSED_SET"})
  void aReversedMapOrSetIsAlsoRefusedIfSharingIsAllowed(Example example) {
    var replica = new BareReplica<>(SERVICE.withSharing(JsonSharing.ALLOW));
    assertThat(replica.outcomeOf(new Store(example))).contains(example.field, "Store a copy");
  }

  @Test
  void aNewHashTableIsSortedOnceByTheJsonOfItsKeys() {
    var replica = new BareReplica<>(SERVICE);
    replica.apply(new Store(Example.HASH_SET));
    replica.apply(new Probe());
    assertThat(replica.machine.state().set).containsExactly("aa", "b", "q", "0");
  }
}
