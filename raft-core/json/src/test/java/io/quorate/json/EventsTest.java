// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.CommandFailedException;
import io.quorate.NodeStoppedException;
import io.quorate.ReadConsistency;
import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import io.quorate.runtime.hook.Rules;
import io.quorate.runtime.hook.StateMachineHooks;
import io.quorate.testing.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the readers of a typed service's events get, through refusals, timers and faults. */
class EventsTest {
  private static final TypedService<Registry> SERVICE = service(false);

  static TypedService<Registry> service(boolean acceptsPoison) {
    return TypedService.of(Registry::new, Command.class, Question.class)
        .withSetup(registry -> registry.acceptsPoison = acceptsPoison)
        .withTimedWork(Registry::nextExpiry, Registry::expire)
        .withEvents(Event.class);
  }

  static final class Registry {
    TreeMap<String, Instant> leases = new TreeMap<>();
    transient boolean acceptsPoison;

    Instant nextExpiry() {
      return leases.values().stream().min(Instant::compareTo).orElse(null);
    }

    void expire(CommandContext context) {
      leases.entrySet().removeIf(lease -> {
        boolean isDue = !lease.getValue().isAfter(context.time());
        if (isDue) {
          context.emit(new Down(lease.getKey()));
        }
        return isDue;
      });
    }
  }

  sealed interface Event {}

  record Up(String name) implements Event {}

  record Down(String name) implements Event {}

  record Noted(Object value) implements Event {}

  sealed interface Command extends TypedCommand<Registry, Long> {}

  sealed interface Question extends TypedQuery<Registry, Set<String>> {}

  enum End {
    WELL,
    REFUSED,
    THROWN,
    POISON
  }

  record Register(String name, int seconds, End end) implements Command {
    Register(String name) {
      this(name, 1_000_000, End.WELL);
    }

    @Override
    public Long apply(Registry registry, CommandContext context) {
      if (registry.leases.put(name, context.time().plusSeconds(seconds)) == null) {
        context.emit(new Up(name));
      }
      if (end == End.REFUSED) {
        throw new RefusedException("no");
      } else if (end == End.THROWN || (end == End.POISON && !registry.acceptsPoison)) {
        throw new IllegalStateException("a bug");
      }
      return context.index();
    }
  }

  /** Emits a text of this size, or a Long that would arrive as an Integer. */
  record Note(int size) implements Command {
    @Override
    public Long apply(Registry registry, CommandContext context) {
      context.emit(new Noted(size < 0 ? (Object) 1L : "x".repeat(size)));
      return context.index();
    }
  }

  record Names() implements Question {
    @Override
    public Set<String> answer(Registry registry) {
      return new TreeSet<>(registry.leases.keySet());
    }
  }

  /** A mirror that fails for an event that it has had already, or whose predecessor it lacks. */
  static final class Mirror {
    final Set<String> names = new ConcurrentSkipListSet<>();
    final CompletableFuture<Void> following;
    volatile int listings;

    Mirror(Caller<Registry> caller) {
      following = caller.follow(new Names(), Event.class, this::replace, this::apply);
    }

    private synchronized void replace(Set<String> all) {
      names.clear();
      names.addAll(all);
      listings++;
    }

    private void apply(Event event) {
      assertThat(
              event instanceof Up up
                  ? names.add(up.name())
                  : !(event instanceof Down down) || names.remove(down.name()))
          .isTrue();
    }
  }

  private static Caller<Registry> on(
      TestCluster<TypedCommand<Registry, ?>, Bytes, TypedStateMachine<Registry>> cluster,
      NodeId id) {
    return cluster.stateMachine(id).caller(cluster.node(id));
  }

  private static void assertMissed(Caller<Registry> caller, String cursor) {
    assertThatThrownBy(() -> caller.events(Event.class, cursor, ofSeconds(20)).join())
        .hasCauseInstanceOf(MissedEventsException.class);
  }

  private static List<NodeId> followers(TestCluster<?, ?, ?> cluster) {
    return cluster.servers().stream().filter(id -> !id.equals(cluster.leader())).toList();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  void aMirrorEqualsTheStateWithoutAskingAgain(long seed) {
    Random random = new Random(seed);
    try (var cluster = TypedTests.start(3, seed, SERVICE)) {
      NodeId home = followers(cluster).get(0);
      Mirror mirror = new Mirror(on(cluster, home));
      for (int i = 0; i < 150; i++) {
        var command = new Register(
            "n" + random.nextInt(20), 1 + random.nextInt(5), End.values()[random.nextInt(3)]);
        TypedTests.caller(cluster)
            .call(command)
            .handle((index, failure) -> index)
            .join();
        cluster.advance(Duration.ofMillis(random.nextInt(200)));
        if (i % 50 == 25) {
          cluster.isolate(home);
          cluster.advance(ofSeconds(45));
          cluster.heal();
          cluster.settle();
        }
      }
      TypedTests.caller(cluster).call(new Register("last")).join();
      cluster.advance(ofSeconds(10));
      assertThat(mirror.following).isNotDone();
      assertThat(mirror.names).containsExactly("last");
      assertThat(mirror.listings).isEqualTo(1);
      assertThat(cluster.checkStateMachine()).isEmpty();
      cluster.crash(home);
    }
  }

  @Test
  void aCursorHoldsOnAnotherServerAndAfterARestart() {
    try (var cluster = TypedTests.start(3, 1, SERVICE)) {
      Caller<Registry> leader = TypedTests.caller(cluster);
      NodeId other = followers(cluster).get(0);
      leader.call(new Register("a")).join();
      Listing<Set<String>> listing = leader.list(new Names()).join();
      leader.call(new Register("b", 1, End.WELL)).join();
      cluster.advance(ofSeconds(2));
      cluster.crash(other);
      cluster.restart(other);

      Events<Event> next = on(cluster, other)
          .events(Event.class, listing.cursor(), ofSeconds(20))
          .join();
      assertThat(listing.result()).containsExactly("a");
      assertThat(next.all()).containsExactly(new Up("b"), new Down("b"));
      assertThat(leader.events(Event.class, next.cursor(), ofSeconds(1)).join())
          .isEqualTo(new Events<>(List.of(), next.cursor()));
    }
  }

  @Test
  void aRestoreIsAGap() {
    try (var cluster = TypedTests.start(3, 1, SERVICE)) {
      Caller<Registry> leader = TypedTests.caller(cluster);
      NodeId other = followers(cluster).get(0);
      String cursor = leader.list(new Names()).join().cursor();
      leader.call(new Register("a")).join();
      cluster.settle();
      cluster.node(other).snapshot().join();
      cluster.crash(other);
      cluster.restart(other);
      assertMissed(on(cluster, other), cursor);
    }
  }

  @Test
  void anOverflowIsAGapAndPagesEndWithAnEntry() {
    try (var cluster = TypedTests.start(1, 1, SERVICE)) {
      Caller<Registry> caller = TypedTests.caller(cluster);
      String cursor = caller.list(new Names()).join().cursor();
      for (int i = 0; i < 7; i++) {
        caller.call(new Note(1 << 20)).join();
      }
      assertThat(caller.events(Event.class, cursor, ofSeconds(1)).join().all()).hasSize(1);
      caller.call(new Note(1 << 20)).join();
      assertMissed(caller, cursor);
    }
  }

  @Test
  void aForcedConfigurationIsAGapAlthoughItsIndexesReturn() {
    try (var cluster = TypedTests.start(3, 1, SERVICE)) {
      NodeId survivor = followers(cluster).get(0);
      cluster.settle();
      cluster.crash(survivor);
      for (int i = 0; i < 5; i++) {
        TypedTests.caller(cluster).call(new Register("lost" + i)).join();
      }
      String cursor = TypedTests.caller(cluster).list(new Names()).join().cursor();
      cluster.servers().stream().filter(id -> !id.equals(survivor)).forEach(cluster::crash);
      cluster.forceConfiguration(survivor, List.of(survivor));
      cluster.restart(survivor);
      for (int i = 0; i < 10; i++) {
        TypedTests.caller(cluster).call(new Register("new" + i)).join();
      }
      assertMissed(TypedTests.caller(cluster), cursor);
    }
  }

  @Test
  void theCursorsOfAListAndOfAWriteOutliveAForcedConfigurationThatKeepsThem() {
    try (var cluster = TypedTests.start(3, 1, SERVICE)) {
      NodeId survivor = followers(cluster).get(0);
      String written = TypedTests.caller(cluster)
          .blocking()
          .callIndexed(new Register("kept"))
          .cursor();
      String listed = TypedTests.caller(cluster).list(new Names()).join().cursor();
      // Readers have stored cursors of this form.
      assertThat(listed).matches("[0-9a-f]{16}:\\d+:[0-9a-f]{32}/0/1");
      cluster.settle();
      cluster.servers().forEach(cluster::crash);
      cluster.forceConfiguration(survivor, List.of(survivor));
      cluster.restart(survivor);
      Caller<Registry> caller = TypedTests.caller(cluster);
      caller.call(new Register("new")).join();

      for (String cursor : List.of(written, listed)) {
        assertThat(caller.events(Event.class, cursor, ofSeconds(1)).join().all())
            .containsExactly(new Up("new"));
        assertThat(caller.query(new Names(), ReadConsistency.after(cursor)).join())
            .contains("kept");
        assertThat(cluster.node(survivor).changes(cursor).join().entries()).hasSize(1);
      }
    }
  }

  @Test
  void aCommandThatOnlyTheReadersServerHasAppliedIsTakenFromItsMirror() {
    try (var cluster = TypedTests.start(3, 1, SERVICE)) {
      NodeId odd = followers(cluster).get(0);
      cluster.crash(odd);
      cluster.install(odd, service(true)::newStateMachine, SERVICE.commandCodec());
      cluster.restart(odd);
      cluster.settle();
      Mirror mirror = new Mirror(on(cluster, odd));
      String before = on(cluster, odd).list(new Names()).join().cursor();
      var shown = on(cluster, odd).events(Event.class, before, ofSeconds(20));

      assertThatThrownBy(() -> TypedTests.caller(cluster)
              .call(new Register("ghost", 1000, End.POISON))
              .join())
          .hasCauseInstanceOf(CommandFailedException.class);
      assertThat(shown.join().all()).containsExactly(new Up("ghost"));
      TypedTests.caller(cluster).call(new Register("real")).join();
      cluster.advance(ofSeconds(10));

      cluster.servers().forEach(id -> assertMissed(on(cluster, id), shown.join().cursor()));
      assertThat(mirror.names).containsExactly("real");
      assertThat(mirror.listings).isEqualTo(2);
    }
  }

  @Test
  void anEventThatJsonCannotCarryIsAGapWithAFindingAndFailsTheTest() {
    var cluster = TypedTests.start(1, 1, SERVICE);
    Caller<Registry> caller = TypedTests.caller(cluster);
    String cursor = caller.list(new Names()).join().cursor();
    assertThat(caller.call(new Note(-1)).join()).isPositive();
    assertMissed(caller, cursor);
    assertThat(cluster.node(cluster.leader()).health().findings())
        .anyMatch(
            finding -> finding.kind().equals("event-lost") && finding.toString().contains("value"));
    assertThatThrownBy(cluster::close).hasMessageContaining("an event is lost");
  }

  @Test
  void underTheOldRulesARefusalKeepsItsEvents() {
    for (Rules rules : Rules.values()) {
      var replica = new BareReplica<>(SERVICE, rules);
      replica.after(1).apply(new Register("a", 5, End.REFUSED));
      assertThat(StateMachineHooks.lastEvents(replica.machine).contains("Up"))
          .isEqualTo(rules == Rules.PREVIEW_9);
    }
  }

  @Test
  void followingEndsWithItsListenerOrItsNodeOrOnRequest() {
    try (var cluster = TypedTests.start(1, 1, SERVICE)) {
      Caller<Registry> caller = TypedTests.caller(cluster);
      var failing = caller.follow(new Names(), Event.class, all -> {}, event -> {
        throw new IllegalStateException("a bug");
      });
      Mirror cancelled = new Mirror(caller);
      Mirror running = new Mirror(caller);
      cluster.advance(ofSeconds(1));
      cancelled.following.cancel(false);
      caller.call(new Register("a")).join();
      assertThatThrownBy(failing::join).hasRootCauseMessage("a bug");
      cluster.advance(ofSeconds(1));
      assertThat(cancelled.names).isEmpty();
      assertThat(running.names).containsExactly("a");
      cluster.node(cluster.leader()).close();
      assertThatThrownBy(running.following::join).hasCauseInstanceOf(NodeStoppedException.class);
    }
  }

  static final class Clock {}

  sealed interface Tick extends TypedCommand<Clock, Long> {}

  sealed interface Look extends TypedQuery<Clock, Long> {}

  record Nothing() implements Look {
    @Override
    public Long answer(Clock clock) {
      return 0L;
    }
  }

  record Struck(long nanos, @Since(2) int chimes) {}

  record Renamed(long time, @Since(2) int chimes) {}

  record Strike(boolean readsClock, int chimes) implements Tick {
    @Override
    public Long apply(Clock clock, CommandContext context) {
      context.emit(new Struck(readsClock ? System.nanoTime() : 0, chimes));
      return 0L;
    }
  }

  private static final TypedService<Clock> CLOCK =
      TypedService.of(Clock::new, Tick.class, Look.class);

  @Test
  void theCheckOfTheStateMachineCoversEvents() {
    try (var cluster = TypedTests.start(1, 1, CLOCK.withEvents(Struck.class))) {
      TypedTests.caller(cluster).call(new Strike(true, 0)).join();
      assertThatThrownBy(cluster::checkStateMachine).hasMessageContaining("events");
    }
    try (var cluster = TypedTests.start(1, 1, CLOCK.withEvents(Struck.class))) {
      TypedTests.caller(cluster).call(new Strike(false, 3)).join();
      assertThatThrownBy(cluster::checkStateMachine)
          .hasMessageContaining("is emitted at version 1");
    }
  }

  @Test
  void theCheckOfTheFormatCoversEvents(@TempDir Path folder) throws IOException {
    Path released = Files.writeString(folder.resolve("format"), TypedTests.format(CLOCK));
    TypedTests.checkFormat(CLOCK.withEvents(Struck.class), released);

    Files.writeString(released, TypedTests.format(CLOCK.withEvents(Struck.class)));
    assertThatThrownBy(() -> TypedTests.checkFormat(CLOCK.withEvents(Renamed.class), released))
        .hasMessageContaining("nanos is gone");
    assertThatThrownBy(() -> TypedTests.checkFormat(CLOCK.withVersion(2), released))
        .hasMessageContaining("The events are gone");
  }
}
