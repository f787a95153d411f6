// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import io.quorate.RaftConfig;
import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import io.quorate.runtime.hook.StateMachineHooks;
import io.quorate.runtime.hook.StrictChecks;
import io.quorate.testing.TestCluster;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** A service whose commands and timers fail in planned ways, which depend on the server. */
final class Troubles {
  /** What a command or a timer does after it has changed the state. */
  enum Trouble {
    NONE,

    /** Throws on every server. */
    EXCEPTION,

    /** Throws an error on every server. */
    ERROR,

    /** Overflows every stack. */
    ENDLESS,

    /** Overflows the usual stack of a cold server. */
    DEEP,

    /** Fails a strict check, and catches its exception. */
    STRICT,

    /** Throws unless the release is corrected. */
    BUG,

    /** Makes {@code nextDeadline} throw unless the release is corrected. */
    BUG_IN_DEADLINE
  }

  /** How one start of a server behaves. */
  record Release(boolean isStrict, boolean isCold, boolean isCorrected) {
    static final Release USUAL = new Release(true, true, false);
    static final Release LENIENT = new Release(false, false, false);
    static final Release CORRECTED = new Release(true, true, true);

    TypedService<State> service(AtomicReference<@Nullable StrictChecks> checks) {
      Server server = new Server(this, checks);
      return TypedService.of(State::new, Command.class, Question.class)
          .withSetup(state -> state.server = server)
          .withTimers(State::nextDeadline, (state, _) -> state.expire());
    }

    TypedStateMachine<State> stateMachine() {
      AtomicReference<@Nullable StrictChecks> checks = new AtomicReference<>();
      TypedStateMachine<State> machine = service(checks).newStateMachine();
      checks.set(StateMachineHooks.strictChecks(machine));
      return machine;
    }
  }

  record Server(Release release, AtomicReference<@Nullable StrictChecks> checks) {
    void cause(Trouble trouble) {
      boolean hasLargeStack = Thread.currentThread().getName().equals("quorate-large-stack");
      StrictChecks strict = checks.get();
      if (trouble == Trouble.EXCEPTION || (trouble == Trouble.BUG && !release.isCorrected)) {
        throw new IllegalStateException("a bad record");
      } else if (trouble == Trouble.ERROR) {
        throw new AssertionError("a bad record");
      } else if (trouble == Trouble.ENDLESS
          || (trouble == Trouble.DEEP && release.isCold && !hasLargeStack)) {
        throw new StackOverflowError();
      } else if (trouble == Trouble.STRICT && release.isStrict && strict != null && strict.isOn()) {
        var _ = strict.fail(new IllegalStateException("too lax"));
      }
    }
  }

  record Lease(int id, Instant end, Trouble trouble) {}

  static final class State {
    /** The ids of the commands, and the negative ones of their expired leases. */
    List<Integer> history = new ArrayList<>();

    /** By their ends and ids. Close ones share an end, so that one entry has several calls. */
    TreeMap<String, Lease> leases = new TreeMap<>();

    transient @Nullable Server server;

    @Nullable
    Instant nextDeadline() {
      if (leases.isEmpty() || server == null) {
        return null;
      }
      Lease first = leases.firstEntry().getValue();
      server.cause(first.trouble == Trouble.BUG_IN_DEADLINE ? Trouble.BUG : Trouble.NONE);
      return first.end;
    }

    void expire() {
      Lease first = leases.pollFirstEntry().getValue();
      note(-first.id, first.trouble);
    }

    void note(int id, Trouble trouble) {
      history.add(id);
      if (server != null) {
        server.cause(trouble);
      }
    }
  }

  sealed interface Command extends TypedCommand<State, Integer> {}

  sealed interface Question extends TypedQuery<State, List<Integer>> {}

  /** Returns the hash of the history, as all commands do. */
  record Note(int id, Trouble trouble) implements Command {
    @Override
    public Integer apply(State state, CommandContext context) {
      state.note(id, trouble);
      return state.history.hashCode();
    }
  }

  /** Takes a lease that ends at the next multiple of these milliseconds. */
  record Take(int id, long millis, Trouble ofTimer) implements Command {
    @Override
    public Integer apply(State state, CommandContext context) {
      long end = (context.time().toEpochMilli() / millis + 1) * millis;
      state.leases.put(
          "%d/%05d".formatted(end, id), new Lease(id, Instant.ofEpochMilli(end), ofTimer));
      return new Note(id, Trouble.NONE).apply(state, context);
    }
  }

  /** Corrects all bad records. */
  record Repair(int id) implements Command {
    @Override
    public Integer apply(State state, CommandContext context) {
      state.leases.replaceAll((_, lease) -> new Lease(lease.id, lease.end, Trouble.NONE));
      return new Note(id, Trouble.NONE).apply(state, context);
    }
  }

  record History() implements Question {
    @Override
    public List<Integer> answer(State state) {
      return List.copyOf(state.history);
    }
  }

  final TestCluster<TypedCommand<State, ?>, Bytes, TypedStateMachine<State>> cluster;

  Troubles(int size, long seed, RaftConfig config, Release release) {
    cluster = TestCluster.start(
        size,
        seed,
        config,
        release::stateMachine,
        release.service(new AtomicReference<>()).commandCodec());
  }

  Caller<State> caller(NodeId id) {
    return cluster.stateMachine(id).caller(cluster.node(id));
  }

  CompletableFuture<Integer> send(Command command) {
    return caller(cluster.leader()).call(command);
  }

  void call(Command command) {
    var _ = cluster.await(send(command));
  }

  /** Starts a crashed server with this release. */
  void start(NodeId id, Release release) {
    cluster.install(
        id, release::stateMachine, release.service(new AtomicReference<>()).commandCodec());
    cluster.restart(id);
  }

  void restart(List<NodeId> ids, Release release) {
    ids.forEach(cluster::crash);
    ids.forEach(id -> start(id, release));
  }

  /** Returns the history, which all servers must have. */
  List<Integer> history() {
    cluster.settle();
    List<List<Integer>> histories = cluster.servers().stream()
        .map(id -> List.copyOf(cluster.stateMachine(id).state().history))
        .distinct()
        .toList();
    if (histories.size() > 1) {
      throw new AssertionError("the servers differ: " + histories + "; " + cluster);
    }
    return histories.getFirst();
  }
}
