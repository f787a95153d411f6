// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.fasterxml.jackson.annotation.JsonBackReference;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIdentityInfo;
import com.fasterxml.jackson.annotation.JsonManagedReference;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.annotation.ObjectIdGenerators;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.util.StdConverter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Date;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A snapshot comes back as the same state, or it fails and names the field. */
@Tag("slow")
@SuppressWarnings({"serial", "JdkObsolete", "NonApiType"})
class JsonSnapshotTest {
  static final class Inbox extends ArrayList<String> {
    int unread;
  }

  static final class LastTwo extends LinkedHashMap<String, Long> {
    LastTwo() {
      super(4, 0.75f, true);
    }

    @Override
    protected boolean removeEldestEntry(Map.Entry<String, Long> eldest) {
      return size() > 2;
    }
  }

  static final class Mask extends StdConverter<String, String> {
    @Override
    public String convert(String text) {
      return "****";
    }
  }

  static class Account {
    long balance;
  }

  static final class Savings extends Account {}

  record Card(@JsonSerialize(converter = Mask.class) String number) {}

  record Growing(long value) {
    Growing {
      value++;
    }
  }

  record Price(@JsonValue long cents, String currency) {
    @JsonCreator
    static Price of(long cents) {
      return new Price(cents, "EUR");
    }
  }

  record Tagged(List<String> tags) {}

  record Omitted(@OmitIfUnused List<String> tags) {}

  record Normal(@OmitIfUnused List<String> tags) {
    Normal {
      tags = tags == null ? List.of() : List.copyOf(tags);
    }
  }

  @JsonIdentityInfo(generator = ObjectIdGenerators.IntSequenceGenerator.class)
  static final class Friend {
    Friend other;
  }

  static final class Parent {
    @JsonManagedReference
    List<Child> children = new ArrayList<>();
  }

  static final class Child {
    @JsonBackReference
    Parent parent;
  }

  static final class State {
    Collection<String> collection;
    List<String> list;
    Queue<String> queue;
    Set<String> set;
    HashSet<String> hashSet;
    Set<Color> colors;
    Map<String, Long> map;
    HashMap<String, Long> hashMap;
    SortedMap<String, Long> sorted;
    Map<String, LinkedHashMap<String, Long>> recent;
    Map<Object, Long> byAnything;
    IdentityHashMap<String, Long> identities;
    LinkedBlockingQueue<String> blocking;
    Inbox inbox;
    LastTwo lastTwo;
    Object anything;
    HashSet<Card> cards;
    HashMap<String, Card> cardsByName;
    Growing growing;
    Price price;
    Timestamp timestamp;
    Date date;
    Pattern pattern;
    StringBuilder text;
    Optional<String> optional = Optional.empty();
    List<Optional<Optional<String>>> nested;
    Account account;
    List<Account> accounts;
    List<Tagged> tagged;
    List<AtomicLong> counters;
    List<Map.Entry<String, Long>> entries;
    Omitted omitted;
    Normal normal;
    Friend friend;
    Parent parent;
    transient Object cache;

    @OmitIfUnused
    BigDecimal fees = BigDecimal.ZERO;
  }

  static final class Holder extends Machine<State> {
    Holder(State empty) {
      super(empty);
    }
  }

  private static Arguments refused(String path, String reason, Consumer<State> change) {
    return arguments(path, reason, change);
  }

  private static <M extends Map<String, Long>> M filled(M map, String... keys) {
    Stream.of(keys).forEach(key -> map.put(key, 1L));
    return map;
  }

  private static LinkedHashMap<String, Long> lru(String... keys) {
    return filled(new LinkedHashMap<>(4, 0.75f, true), keys);
  }

  static Stream<Arguments> collections() {
    return Stream.of(
        refused("collection", "LinkedHashSet comes", s -> s.collection = new LinkedHashSet<>()),
        refused("collection", "HashSet comes", s -> s.collection = new HashSet<>()),
        refused("set", "TreeSet comes", s -> s.set = new TreeSet<>()),
        refused("hashSet", "LinkedHashSet comes", s -> s.hashSet = new LinkedHashSet<>()),
        refused("hashMap", "LinkedHashMap comes", s -> s.hashMap = new LinkedHashMap<>()),
        refused("colors", "EnumSet comes", s -> s.colors = EnumSet.of(Color.RED)),
        refused("queue", "PriorityQueue comes", s -> s.queue = new PriorityQueue<>()),
        refused("sorted", "comparator", s -> s.sorted = new TreeMap<>(Comparator.reverseOrder())),
        refused("recent[*]", "access order", s -> s.recent = Map.of("k", lru())),
        refused("recent[*]", "access order", s -> s.recent = Map.of("k", lru("a"))),
        refused("recent[*]", "access order", s -> s.recent = Map.of("k", lru("a", "b", "c"))),
        refused("map", "LastTwo comes", s -> s.map = new LastTwo()),
        refused("map", "access order", s -> s.map = Collections.synchronizedMap(lru())),
        refused("set", "a view", s -> s.set = new HashMap<String, Long>().keySet()),
        refused("set", "a view", s -> s.set = new ConcurrentHashMap<String, Long>().keySet()),
        refused("list", "a view", s -> s.list = new ArrayList<String>().subList(0, 0)),
        refused("set", "a view", s -> s.set = Collections.unmodifiableSet(lru().keySet())),
        refused("list", "also occurs in State.collection,", s -> {
          s.list = new ArrayList<>();
          s.collection = Collections.unmodifiableCollection(s.list);
        }),
        refused("list", "also occurs in State.collection,", s -> {
          s.collection = new ArrayList<>();
          s.list = Collections.unmodifiableList((List<String>) s.collection);
        }),
        refused(
            "set",
            "access order",
            s -> s.set = Collections.newSetFromMap(new LinkedHashMap<>(4, 1, true))),
        refused(
            "set", "identities", s -> s.set = Collections.newSetFromMap(new IdentityHashMap<>())),
        refused(
            "set",
            "TreeSet comes",
            s -> s.set = Collections.checkedSet(new TreeSet<>(), String.class)),
        refused(
            "list",
            "comes back as",
            s -> s.list = new ArrayList<>() {
              @Override
              public boolean add(String element) {
                return size() < 2 && super.add(element);
              }
            }),
        refused("list", "Inbox comes", s -> s.list = new Inbox()),
        refused("inbox.unread", "only the elements", s -> {
          s.inbox = new Inbox();
          s.inbox.unread = 1;
        }),
        refused("blocking", "capacity", s -> s.blocking = new LinkedBlockingQueue<>(3)),
        refused("identities", "identities", s -> s.identities = new IdentityHashMap<>()),
        refused("byAnything[key]", "Long comes", s -> s.byAnything = Map.of(1L, 1L)),
        refused("byAnything", "other elements", s -> s.byAnything = Map.of(1, 1L, "1", 1L)));
  }

  static Stream<Arguments> values() {
    Account shared = new Account();
    List<String> tags = new ArrayList<>();
    AtomicLong counter = new AtomicLong();
    return Stream.of(
        refused("cards[*].number", "value", s -> s.cards = new HashSet<>(Set.of(new Card("4711")))),
        refused(
            "cardsByName[*].number",
            "value",
            s -> s.cardsByName = new HashMap<>(Map.of("4711", new Card("4711")))),
        refused("growing.value", "value", s -> s.growing = new Growing(1)),
        refused("price.currency", "value", s -> s.price = new Price(1, "USD")),
        refused(
            "timestamp", "value", s -> s.timestamp = Timestamp.from(Instant.ofEpochSecond(1, 1))),
        refused("date", "Timestamp comes", s -> s.date = new Timestamp(0)),
        refused("pattern", "value", s -> s.pattern = Pattern.compile("a", Pattern.DOTALL)),
        refused("anything", "UUID comes", s -> s.anything = new UUID(1, 2)),
        refused("anything", "Float comes", s -> s.anything = 1f),
        refused("anything", "Color comes", s -> s.anything = Color.GREEN),
        refused("anything", "comes", s -> s.anything = Set.of(1)),
        refused("optional", "null comes", s -> s.optional = null),
        refused("nested[*]", "other elements", s -> s.nested = List.of(Optional.empty())),
        refused("account", "Savings comes", s -> s.account = new Savings()),
        refused("accounts[*]", "also occurs in State.account,", s -> {
          s.account = shared;
          s.accounts = List.of(shared);
        }),
        refused(
            "tagged[*].tags",
            "two objects",
            s -> s.tagged = List.of(new Tagged(tags), new Tagged(tags))),
        refused("counters[*]", "two objects", s -> s.counters = List.of(counter, counter)));
  }

  @ParameterizedTest(name = "{0}: {1}")
  @MethodSource({"collections", "values"})
  void refusesWhatWouldComeBackDifferent(String path, String reason, Consumer<State> change) {
    Holder holder = new Holder(new State());
    change.accept(holder.state());
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    assertThatThrownBy(() -> holder.snapshot().writeTo(out))
        .hasMessageStartingWith("a restore would change state." + path + ": ")
        .hasMessageContaining(reason)
        .hasMessageNotContaining("4711");
    assertThat(out.size()).isZero();
  }

  static Stream<Consumer<State>> accepted() {
    Tagged immutable = new Tagged(List.of("a"));
    return Stream.of(
        s -> s.collection = Set.of("a", "b", "c"),
        s -> s.collection = Collections.unmodifiableCollection(new ArrayDeque<>(List.of("a"))),
        s -> s.list = Arrays.asList("a", null),
        s -> s.list = Collections.nCopies(2, "a"),
        s -> s.list = Collections.synchronizedList(new LinkedList<>(List.of("a"))),
        s -> s.list = Stream.of("a", "b").toList().subList(0, 1),
        s -> s.collection = s.list = Collections.emptyList(),
        s -> s.set = Collections.singleton("a"),
        s -> s.set = Collections.unmodifiableSet(new TreeSet<>(Set.of("a", "b"))),
        s -> s.collection = s.list = Collections.unmodifiableList(new ArrayList<>(List.of("a"))),
        s -> s.list = Collections.unmodifiableList(List.of("a")),
        s -> s.map = Collections.synchronizedMap(filled(new HashMap<>(), "b", "a")),
        s -> s.set = ConcurrentHashMap.newKeySet(),
        s -> s.map = Collections.unmodifiableMap(filled(new LinkedHashMap<>(), "b", "a")),
        s -> s.map = filled(new ConcurrentHashMap<>(), "b", "a"),
        s -> s.sorted = Collections.unmodifiableSortedMap(filled(new TreeMap<>(), "b", "a")),
        s -> s.sorted = filled(new TreeMap<>(Comparator.<String>naturalOrder()), "b", "a"),
        s -> s.lastTwo = filled(new LastTwo(), "c", "b", "a"),
        s -> s.inbox = new Inbox(),
        s -> s.blocking = new LinkedBlockingQueue<>(List.of("a")),
        s -> s.timestamp = new Timestamp(1),
        s -> s.text = new StringBuilder("a"),
        s -> s.price = Price.of(5),
        s -> s.tagged = List.of(immutable, immutable),
        s -> s.entries = List.of(Map.entry("a", 1L)),
        s -> s.normal = new Normal(List.of()),
        s -> s.omitted = new Omitted(List.of()),
        s -> s.cache = new Object(),
        s -> s.fees = new BigDecimal("0.00"),
        s -> IntStream.range(0, 300).forEach(i -> s.anything = Arrays.asList(i, s.anything)),
        s -> {
          s.friend = new Friend();
          s.friend.other = s.friend;
        },
        s -> {
          s.parent = new Parent();
          s.parent.children.add(new Child());
          s.parent.children.get(0).parent = s.parent;
        });
  }

  @ParameterizedTest
  @MethodSource("accepted")
  void acceptsWhatComesBackAlike(Consumer<State> change) throws IOException {
    Holder running = new Holder(new State());
    change.accept(running.state());
    Holder restored = new Holder(new State());
    restored.load(running.save());
    assertThat(restored.save()).isEqualTo(running.save());
    assertThat(restored.digest()).isEqualTo(running.digest());
  }

  @Test
  void checksTheStateOfItsMomentAndLeavesItAlone() throws IOException {
    Holder holder = new Holder(new State());
    holder.state().lastTwo = filled(new LastTwo(), "a", "b");
    holder.state().text = new StringBuilder("a");
    try (var capture = holder.snapshot()) {
      assertThat(holder.state().lastTwo.keySet()).containsExactly("a", "b");
      holder.state().lastTwo.clear();
      holder.state().text.append("b");
      holder.state().map = lru();
      capture.writeTo(new ByteArrayOutputStream());
    }
  }

  @Test
  void anEmptyStateThatLosesSomethingDoesNotStart() {
    State empty = new State();
    empty.map = lru("a", "b");
    empty.queue = new PriorityBlockingQueue<>();
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new Holder(empty))
        .withMessageContainingAll("state.map: it loses its access order", "state.queue: a ");
  }

  @Test
  void aCycleEndsASnapshotAndADigest() {
    Holder holder = new Holder(new State());
    List<Object> cycle = new ArrayList<>();
    cycle.add(List.of(cycle));
    holder.state().anything = cycle;
    assertThatThrownBy(holder::save).hasMessageContainingAll("state.anything[*]", "cycle");
    assertThatThrownBy(holder::digest).hasMessageContaining("cycle");
  }
}
