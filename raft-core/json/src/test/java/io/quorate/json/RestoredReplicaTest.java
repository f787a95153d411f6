// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.LeadershipEndedException;
import io.quorate.OverloadedException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The mistakes that show only after a restore, and the correct programs that resemble them. */
class RestoredReplicaTest {
  private static final TypedService<Pool> WITHOUT_SETUP =
      TypedService.of(Pool::new, Command.class, Question.class);

  private static final TypedService<Pool> SERVICE =
      WITHOUT_SETUP.withSetup(pool -> pool.index.addAll(pool.sorted.keySet()));

  static final class Pool {
    Worker worker = new Worker();
    TreeMap<String, Integer> sorted = new TreeMap<>();
    List<String> picked = new ArrayList<>();
    transient TreeSet<String> index = new TreeSet<>();
    transient Instant alarm;
    final transient long startedAt = System.currentTimeMillis();
  }

  static final class Worker {
    Map<String, Integer> map;
    HashMap<String, Integer> hashMap;
    Set<String> set;
    Set<String> wrapped;
    Set<String> wrappedSorted;
    Map<String, Integer> linked;
  }

  enum Source {
    MAP,
    HASH_MAP,
    SET,
    WRAPPED,
    WRAPPED_SORTED,
    LINKED;

    Set<String> in(Worker worker) {
      return switch (this) {
        case MAP -> worker.map.keySet();
        case HASH_MAP -> worker.hashMap.keySet();
        case SET -> worker.set;
        case WRAPPED -> worker.wrapped;
        case WRAPPED_SORTED -> worker.wrappedSorted;
        case LINKED -> worker.linked.keySet();
      };
    }
  }

  sealed interface Command<R> extends TypedCommand<Pool, R> {}

  sealed interface Question<R> extends TypedQuery<Pool, R> {}

  record Add(String name) implements Command<Set<String>> {
    @Override
    public Set<String> apply(Pool pool, CommandContext context) {
      pool.sorted.put(name, 0);
      pool.index.add(name);
      pool.alarm = context.time().plusSeconds(3600);
      Worker worker = pool.worker;
      worker.map = new HashMap<>(pool.sorted);
      worker.hashMap = new HashMap<>(pool.sorted);
      worker.set = new HashSet<>(pool.sorted.keySet());
      worker.wrapped = Collections.unmodifiableSet(new HashSet<>(worker.set));
      worker.wrappedSorted = Collections.unmodifiableSet(new TreeSet<>(worker.set));
      worker.linked = new LinkedHashMap<>(pool.sorted);
      return worker.set;
    }
  }

  record PickFirst(Source source) implements Command<String> {
    @Override
    public String apply(Pool pool, CommandContext context) {
      pool.picked.add(source.in(pool.worker).iterator().next());
      return pool.picked.get(0);
    }
  }

  record Copy() implements Command<Map<String, Set<String>>> {
    @Override
    public Map<String, Set<String>> apply(Pool pool, CommandContext context) {
      Map<String, Set<String>> copy = new LinkedHashMap<>();
      pool.worker.map.keySet().forEach(key -> copy.put(key, pool.worker.set));
      return copy;
    }
  }

  record Indexed() implements Question<List<String>> {
    @Override
    public List<String> answer(Pool pool) {
      return List.copyOf(pool.index);
    }
  }

  record Listed() implements Question<List<String>> {
    @Override
    public List<String> answer(Pool pool) {
      return List.copyOf(pool.worker.set);
    }
  }

  record Any() implements Question<String> {
    @Override
    public String answer(Pool pool) {
      return List.copyOf(pool.sorted.keySet()).get(new SplittableRandom().nextInt(2));
    }
  }

  record StartedAt() implements Question<Long> {
    @Override
    public Long answer(Pool pool) {
      return pool.startedAt;
    }
  }

  record Matching(Predicate<String> filter) implements Question<Long> {
    @Override
    public Long answer(Pool pool) {
      return pool.sorted.keySet().stream().filter(filter).count();
    }
  }

  private static void check(TypedService<Pool> service, Consumer<Caller<Pool>> calls) {
    try (var cluster = TypedTests.start(3, 1, service)) {
      Caller<Pool> pool = TypedTests.caller(cluster);
      List.of("/d2", "/d3", "/d1").forEach(name -> pool.call(new Add(name)).join());
      calls.accept(pool);
      assertThat(cluster.checkStateMachine()).isEmpty();
    }
  }

  @Tag("slow")
  @ParameterizedTest
  @EnumSource(names = {"MAP", "HASH_MAP", "SET", "WRAPPED"})
  void aCommandMayDependOnTheOrderOfAHashTable(Source source) {
    check(SERVICE, pool -> assertThat(pool.call(new PickFirst(source)).join()).isEqualTo("/d1"));
  }

  @Test
  void theSetupMustRebuildATransientIndex() {
    assertThatThrownBy(() -> check(
            WITHOUT_SETUP.withSetup(pool -> {}),
            pool -> pool.query(new Indexed()).join()))
        .hasMessageContainingAll(
            "Indexed[] with [\"/d1\"] instead of [\"/d1\",\"/d2\",\"/d3\"]", "withSetup");
  }

  @Tag("slow")
  @Test
  void soDoesATransientDeadline() {
    var timed = SERVICE.withTimers(pool -> pool.alarm, (pool, now) -> pool.alarm = null);
    assertThatThrownBy(() -> check(timed, pool -> {}))
        .hasMessageContaining("another next deadline");
  }

  @Tag("slow")
  @Test
  void aSetupMustNotChangeAFilledState() {
    var service = WITHOUT_SETUP.withSetup(pool -> pool.sorted.replaceAll((name, old) -> 1));
    assertThatThrownBy(() -> check(service, pool -> {}))
        .hasMessageContaining("the setup changes a stored field");
  }

  @Test
  void aCorrectServicePasses() {
    check(SERVICE, pool -> {
      pool.call(new PickFirst(Source.LINKED)).join();
      pool.call(new PickFirst(Source.WRAPPED_SORTED)).join();
      pool.call(new Copy()).join();
      List.<Question<?>>of(
              new Indexed(), new Listed(), new Any(), new StartedAt(), new Matching(name -> true))
          .forEach(query -> pool.query(query).join());
    });
  }

  @Test
  void aQueryOnAServerIsRefusedAsThatOfARemoteClient() {
    var service = TypedService.of(Pool::new, Command.class, Plain.class).withSetup(pool -> {});
    try (var cluster = TypedTests.start(1, 1, service.withRemoteClients())) {
      Caller<Pool> pool = TypedTests.caller(cluster);
      assertThat(pool.query(new ClassOf(new TreeSet<>(), 5)).join()).isEqualTo("LinkedHashSet");
      assertThatThrownBy(() -> cluster.await(pool.query(new ClassOf(Set.of(), 5L))))
          .hasMessageContaining("ClassOf.any: a java.lang.Long comes back");
    }
  }

  sealed interface Plain extends TypedQuery<Pool, String> {}

  record ClassOf(Set<String> set, Object any) implements Plain {
    @Override
    public String answer(Pool pool) {
      return set.getClass().getSimpleName();
    }
  }

  @Test
  void aLeaderServiceGetsTypedResults() {
    try (var cluster = TypedTests.start(3, 1, SERVICE)) {
      var callers = new ArrayList<Caller<Pool>>();
      var first = cluster.leader();
      Caller<Pool> plain = TypedTests.caller(cluster);
      cluster.node(first).whileLeader(leadership -> {
        callers.add(plain.withLeadership(leadership));
        return () -> {};
      });
      cluster.runUntil(() -> !callers.isEmpty());
      Caller<Pool> fenced = callers.get(0).withTimeout(Duration.ofSeconds(9));
      assertThat(cluster.await(fenced.call(new Add("a")))).containsExactly("a");
      assertThat(cluster.await(fenced.query(new Indexed()))).containsExactly("a");

      var next =
          cluster.servers().stream().filter(id -> !id.equals(first)).findFirst().orElseThrow();
      cluster.await(cluster.node(first).transferLeadership(next));
      assertThatThrownBy(() -> cluster.await(fenced.call(new Add("b"))))
          .isInstanceOf(LeadershipEndedException.class);
    }
  }

  @Test
  void theKeysHaveAMaximum() {
    try (var cluster =
        TypedTests.start(1, 1, SERVICE.withIdempotencyKeys(Duration.ofDays(1), 100))) {
      Caller<Pool> pool = TypedTests.caller(cluster);
      assertThatThrownBy(() -> {
            for (int i = 0; i <= 100; i++) {
              cluster.await(pool.callOnce("key-" + i, new Add("a")));
            }
          })
          .isInstanceOf(OverloadedException.class);
    }
  }
}
