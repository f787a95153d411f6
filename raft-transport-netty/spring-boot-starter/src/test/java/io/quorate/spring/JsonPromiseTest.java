// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonValue;
import com.google.common.collect.HashMultimap;
import io.quorate.json.JsonCodec;
import io.quorate.json.JsonStateMachine;
import io.quorate.model.Bytes;
import io.quorate.spring.StoredTypes.Color;
import io.quorate.spring.StoredTypes.Machine;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import kotlin.collections.ArrayDeque;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The states and commands that a release has stored rightly are still stored. */
@SuppressWarnings("serial")
class JsonPromiseTest {
  record Order(String id, List<String> items) {}

  record Orders(Map<String, Order> byId, Map<String, Order> lastOfCustomer) {}

  @Test
  void aRecordInTwoIndexesGetsItsSnapshot() throws IOException {
    var orders = new Machine<Orders>(new Orders(new HashMap<>(), new HashMap<>())) {};
    Order order = JsonCodec.of(Order.class).decode(Bytes.utf8("{\"id\":\"1\",\"items\":[\"a\"]}"));
    orders.state().byId.put("1", order);
    orders.state().lastOfCustomer.put("ann", order);
    assertThat(orders.warningsOfSnapshot())
        .singleElement()
        .asString()
        .contains("state.lastOfCustomer[*].items");
    assertThat(new String(orders.save(), StandardCharsets.UTF_8).replace('"', '\''))
        .isEqualTo("{'byId':{'1':{'id':'1','items':['a']}},"
            + "'lastOfCustomer':{'ann':{'id':'1','items':['a']}}}");
  }

  static final class Money {
    static final Money ZERO = new Money();

    @SuppressWarnings("UnusedVariable") // Only the JSON reads it.
    private long cents;
  }

  static final class Account {
    @SuppressWarnings("UnusedVariable") // Only the JSON reads it.
    private final Object lock;

    Money balance = Money.ZERO;

    Account() {
      this(new Object());
    }

    Account(Object lock) {
      this.lock = lock;
    }
  }

  record Code(@JsonValue String value) {}

  static final class State {
    private final Object lock = new Object();
    Map<String, Account> accounts = new HashMap<>();
    HashSet<Account> unordered = new HashSet<>();
    ArrayDeque<Order> deque = new ArrayDeque<>();
    List<String> list;
    Set<String> set;
    Map<Color, Long> counts;
    Map<Object, Long> byAnything;
    TreeMap<String, Long> sorted;
    Object anything;
    HashMultimap<String, String> roles;
  }

  static final class Holder extends Machine<State> {
    Holder(State empty) {
      super(empty);
    }
  }

  @SuppressWarnings("DoubleBraceInitialization")
  static Stream<Consumer<State>> rightStates() {
    return Stream.of(
        s -> Stream.of("ann", "bob").forEach(name -> s.accounts.put(name, new Account())),
        s -> s.accounts.put("ann", new Account(s.lock)),
        s -> {
          for (int i = 0; i < 8; i++) {
            Account account = new Account();
            account.balance = JsonCodec.of(Money.class).decode(Bytes.utf8("{\"cents\":" + i + "}"));
            s.unordered.add(account);
          }
        },
        s -> s.list = Collections.checkedList(new ArrayList<>(List.of("a")), String.class),
        s -> s.list = new ArrayList<>() {
          {
            add("a");
          }
        },
        s -> {
          s.set = Collections.newSetFromMap(new ConcurrentHashMap<>());
          s.set.addAll(List.of("b", "a"));
        });
  }

  @ParameterizedTest
  @MethodSource("rightStates")
  void aStateThatComesBackRightGetsItsSnapshotAndKeepsItsDigest(Consumer<State> change)
      throws IOException {
    Holder running = new Holder(new State());
    change.accept(running.state());
    running.warningsOfSnapshot();
    Holder restored = new Holder(new State());
    restored.load(running.save());
    assertThat(restored.digest()).isEqualTo(running.digest());
    assertThat(restored.state().lock).isNotNull();
    assertThat(restored.save()).hasSameSizeAs(running.save());
  }

  record Queue(ArrayDeque<String> waiting) {}

  /** Servers stop if a replay gives another digest than the one that preview 4 has stored. */
  @Test
  void aKotlinDequeThatHasOnlyGrownKeepsItsDigest() {
    var machine = new Machine<Queue>(new Queue(new ArrayDeque<>())) {};
    for (int i = 0; i < 12; i++) {
      machine.state().waiting.add("job " + i);
    }
    assertThat(machine.digest()).isEqualTo(6176946505104295472L);
  }

  static Stream<Consumer<State>> kotlinDeques() {
    return Stream.of(
        s -> {
          for (int i = 0; i < 25; i++) {
            s.deque.addLast(new Order("order " + i, new ArrayList<>()));
          }
          s.deque.subList(0, 20).clear();
          s.deque.removeFirst();
        },
        s -> s.list = new ArrayDeque<>(List.of("a", "b")));
  }

  @ParameterizedTest
  @MethodSource("kotlinDeques")
  void aKotlinDequeGetsItsSnapshotUnlessARestoreWouldChangeTheDigest(Consumer<State> change)
      throws IOException {
    var running = new Machine<State>(new State()) {
      @Override
      public long digest() {
        return NO_DIGEST;
      }
    };
    change.accept(running.state());
    Holder restored = new Holder(new State());
    restored.load(running.save());
    assertThat(restored.save()).isEqualTo(running.save());

    Holder withDigest = new Holder(new State());
    change.accept(withDigest.state());
    assertThatThrownBy(withDigest::save).hasMessageContaining("Use java.util.ArrayDeque");
  }

  static final class Deques {
    ArrayDeque<String> q = new ArrayDeque<>();
    List<String> l;
  }

  /** The numbers are those of preview 4. */
  @Test
  void aKotlinDequeKeepsItsDigestAfterARemovalAndAsAList() {
    var shrunk = new Machine<Deques>(new Deques()) {};
    shrunk.state().q.add("a");
    shrunk.state().q.add("b");
    shrunk.state().q.removeFirst();
    assertThat(shrunk.digest()).isEqualTo(8952259910671422424L);

    var asList = new Machine<Deques>(new Deques()) {};
    asList.state().l = new ArrayDeque<>(List.of("a"));
    assertThat(asList.digest()).isEqualTo(-3913214496573929930L);
  }

  static Stream<Consumer<State>> emptyStates() {
    return Stream.of(
        s -> s.counts = Collections.synchronizedMap(new EnumMap<>(Color.class)),
        s -> s.set = Collections.synchronizedSet(new TreeSet<>()),
        s -> s.set = Collections.newSetFromMap(new TreeMap<>()),
        s -> s.anything = new Code("a"),
        s -> s.byAnything = Map.of(1L, 1L),
        s -> s.roles = HashMultimap.create());
  }

  @ParameterizedTest
  @MethodSource("emptyStates")
  void aStateThatARestoreWouldChangeFailsTheStartAndTheSnapshot(Consumer<State> change) {
    State empty = new State();
    change.accept(empty);
    assertThatThrownBy(() -> new Holder(empty)).hasMessageStartingWith("JSON cannot restore");

    Holder holder = new Holder(new State());
    change.accept(holder.state());
    assertThatThrownBy(holder::save).hasMessageStartingWith("a restore would change state.");
  }

  @Test
  void aPlainObjectIsNotWorthAWarning() {
    assertThat(Warnings.during(JsonStateMachine.class, () -> new Holder(new State())))
        .isEmpty();
    Holder holder = new Holder(new State());
    holder.state().accounts.put("ann", new Account());
    assertThat(holder.warningsOfSnapshot()).isEmpty();
  }

  record Sorted(TreeMap<String, Long> units) {}

  @Test
  void theNaturalOrderIsNoComparator() {
    var natural = new Sorted(new TreeMap<>(Comparator.<String>naturalOrder()));
    assertThat(new Machine<Sorted>(natural) {}.state().units).isEmpty();
  }

  static final class Article implements Serializable {
    String name = "";
    transient int cachedLength;

    private void writeObject(ObjectOutputStream out) throws IOException {
      out.defaultWriteObject();
    }
  }

  record Shelf(List<Article> articles) {}

  @Test
  void aCacheBesideADefaultWriteObjectIsLeftOut() throws IOException {
    Article tea = new Article();
    tea.name = "tea";
    tea.cachedLength = 3;
    var codec = JsonCodec.of(Article.class);
    assertThat(codec.decode(codec.encode(tea)).name).isEqualTo("tea");

    var shelf = new Machine<Shelf>(new Shelf(new ArrayList<>())) {};
    shelf.state().articles.add(tea);
    shelf.load(shelf.save());
    assertThat(shelf.state().articles).extracting(each -> each.name).containsExactly("tea");
  }
}
