// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime;

import io.quorate.Applied;
import io.quorate.Codec;
import io.quorate.RaftConfig;
import io.quorate.RaftException;
import io.quorate.RaftListener;
import io.quorate.RaftNode;
import io.quorate.StateMachine;
import io.quorate.core.RaftCore;
import io.quorate.core.api.Effect;
import io.quorate.core.api.InitialState;
import io.quorate.fixtures.FaultyStorage;
import io.quorate.message.Message;
import io.quorate.message.types.AppendEntries;
import io.quorate.message.types.AppendEntriesResponse;
import io.quorate.message.types.AppendEntriesResponse.Accepted;
import io.quorate.message.types.FollowerReport;
import io.quorate.message.types.PreVote;
import io.quorate.message.types.PreVoteResponse;
import io.quorate.message.types.RequestVote;
import io.quorate.message.types.RequestVoteResponse;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.GroupId;
import io.quorate.model.LogEntry;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.model.RecoveredLog;
import io.quorate.runtime.apply.NoStateMachine;
import io.quorate.runtime.backpressure.ByteBudget;
import io.quorate.runtime.context.CoreHandle;
import io.quorate.runtime.context.LoopTask;
import io.quorate.runtime.metrics.CommandMeter;
import io.quorate.runtime.proposal.CommandAccount;
import io.quorate.runtime.remote.ClientRequestRouter;
import io.quorate.runtime.remote.ServedNode;
import io.quorate.runtime.remote.StatusRelay;
import io.quorate.runtime.start.NodeSettings;
import io.quorate.runtime.start.StartMode;
import io.quorate.runtime.storage.ServerResources;
import io.quorate.runtime.worker.Workers;
import io.quorate.spi.SnapshotStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** A whole node {@code a} on {@link SteppedWorkers}. The test plays the other servers. */
public final class SteppedNode {
  public static final NodeId A = NodeId.of("a");
  public static final NodeId B = NodeId.of("b");
  public static final NodeId C = NodeId.of("c");
  public static final RaftConfig CONFIG =
      RaftConfig.builder().requestTimeout(Duration.ofSeconds(5)).build();

  /** Report of a follower that takes part in leases. */
  private static final FollowerReport REPORT = new FollowerReport(
      0, 0, false, CONFIG.electionTimeout().toNanos(), CONFIG.electionTimeout().toNanos());

  /**
   * A request of a test.
   *
   * @param name the command, or the kind of request
   * @param outcomes number of outcomes that the user got
   */
  public record TrackedRequest<T>(
      String name, CompletableFuture<T> future, AtomicInteger outcomes) {
    /** Returns the result. The request must have ended, because nothing here ever waits. */
    public T result() {
      if (!future.isDone()) {
        throw new AssertionError(name + " has not ended");
      }
      return future.join();
    }

    /** Returns the failure, or null if there is none. */
    public @Nullable Throwable failure() {
      Throwable failure = future.handle((result, thrown) -> thrown).getNow(null);
      return failure instanceof CompletionException dependent ? dependent.getCause() : failure;
    }

    public boolean isNeverApplied() {
      return failure() instanceof RaftException raft && !raft.mayHaveApplied();
    }
  }

  public final SteppedWorkers workers = new SteppedWorkers();
  public final FakeTransport transport = new FakeTransport(A);
  public final FaultyStorage storage;
  public final List<String> applied = new ArrayList<>();
  public final RaftNode<String, String> node;

  /** Reasons for a stop that the listeners got. */
  final List<String> failures = new ArrayList<>();

  private @Nullable Error loopFailure;

  /** Creates a single server with this codec. */
  public SteppedNode(Codec<String> codec) {
    this(codec, null);
  }

  public SteppedNode(Codec<String> codec, @Nullable StateMachine<String, String> stateMachine) {
    this(
        CONFIG,
        codec,
        FaultyStorage.inMemory(),
        null,
        new StartMode.Bootstrap(ClusterConfiguration.ofVoters(List.of(A))),
        stateMachine);
  }

  public SteppedNode(RaftConfig config, Codec<String> codec, NodeId... voters) {
    this(
        config,
        codec,
        FaultyStorage.inMemory(),
        null,
        new StartMode.Bootstrap(ClusterConfiguration.ofVoters(List.of(voters))),
        null);
  }

  /** Creates a single server that takes snapshots. */
  public SteppedNode(
      RaftConfig config, SnapshotStore snapshots, StateMachine<String, String> stateMachine) {
    this(
        config,
        Codec.utf8(),
        FaultyStorage.inMemory(),
        snapshots,
        new StartMode.Bootstrap(ClusterConfiguration.ofVoters(List.of(A))),
        stateMachine);
  }

  public SteppedNode(NodeId... voters) {
    this(CONFIG, FaultyStorage.inMemory(), voters);
  }

  public SteppedNode(RaftConfig config, FaultyStorage storage, NodeId... voters) {
    this(
        config,
        storage,
        new StartMode.Bootstrap(ClusterConfiguration.ofVoters(List.of(voters))),
        null);
  }

  public SteppedNode(
      RaftConfig config,
      FaultyStorage storage,
      StartMode startMode,
      @Nullable StateMachine<String, String> stateMachine) {
    this(config, Codec.utf8(), storage, null, startMode, stateMachine);
  }

  private SteppedNode(
      RaftConfig config,
      Codec<String> codec,
      FaultyStorage storage,
      @Nullable SnapshotStore snapshots,
      StartMode startMode,
      @Nullable StateMachine<String, String> stateMachine) {
    this.storage = storage;
    StateMachine<String, String> list = entry -> {
      applied.add(entry.command());
      return entry.command() + " done";
    };
    try {
      node = NodeStarter.start(
          new ServerResources(transport, storage, snapshots),
          new NodeSettings<>(
              GroupId.FIRST,
              stateMachine == null ? list : stateMachine,
              codec,
              config,
              startMode,
              List.of(new RaftListener() {
                @Override
                public void onFailure(String reason) {
                  failures.add(reason);
                }
              })),
          workers,
          new SplittableRandom(5),
          new CoreObserver() {
            @Override
            public void flushed(long now, List<Effect> effects, RaftCore core) {
              Error failure = loopFailure;
              loopFailure = null;
              if (failure != null) {
                throw failure;
              }
            }
          });
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns a witness that waits to be added. */
  public static SteppedNode witness(SnapshotStore snapshots) {
    NoStateMachine<String, String> none = new NoStateMachine<>();
    return new SteppedNode(
        CONFIG, none, FaultyStorage.inMemory(), snapshots, new StartMode.Join(), none);
  }

  /** Returns the core of node {@code a} in a group without members, for tests of single parts. */
  public static CoreHandle emptyGroup(Workers.Worker<LoopTask> loop) {
    RaftCore core = new RaftCore(
        GroupId.FIRST,
        A,
        NodeStarter.coreOptions(RaftConfig.DEFAULT),
        InitialState.of(RecoveredLog.bootstrap(ClusterConfiguration.EMPTY)),
        new SplittableRandom(1),
        0);
    return new CoreHandle(GroupId.FIRST, core, loop);
  }

  /** Returns an account for commands of at most this size together, for tests of single parts. */
  public static CommandAccount account(long maxBytes) {
    return new CommandAccount(
        new ByteBudget(maxBytes), new CommandMeter("a", new SteppedWorkers()));
  }

  /** Makes the loop fail once, after the core has taken its next inputs. */
  void failLoopWith(Error failure) {
    loopFailure = failure;
  }

  public TrackedRequest<Applied<String>> propose(String command) {
    return track(command, node.propose(command));
  }

  public TrackedRequest<Integer> read() {
    return track("a read", node.read(applied::size));
  }

  /** Returns a request whose outcomes are counted. */
  public static <T> TrackedRequest<T> track(String name, CompletableFuture<T> future) {
    AtomicInteger outcomes = new AtomicInteger();
    return new TrackedRequest<>(
        name, future.whenComplete((result, failure) -> outcomes.incrementAndGet()), outcomes);
  }

  /**
   * Lets time pass until the node leads. The other servers vote for it and then send nothing more.
   */
  public SteppedNode leading() {
    workers.runAll();
    while (node.status().role() != RaftRole.LEADER) {
      if (node.status().role() == RaftRole.STOPPED) {
        throw new AssertionError("the node has stopped: " + node.status().stopReason());
      }
      workers.pass(Duration.ofMillis(100).toNanos());
      for (int round = 0; round < 2 && node.status().role() != RaftRole.LEADER; round++) {
        for (Message message : transport.takeSent()) {
          vote(message);
        }
        workers.runAll();
      }
    }
    return this;
  }

  private void vote(Message message) {
    if (message instanceof PreVote ask) {
      transport.deliver(new PreVoteResponse(LogId.FIRST, ask.to(), A, ask.term(), true, 0, 0));
    } else if (message instanceof RequestVote ask) {
      transport.deliver(new RequestVoteResponse(LogId.FIRST, ask.to(), A, ask.term(), true, 0));
    }
  }

  /** Lets the other servers acknowledge all entries that the node has sent since the last call. */
  public void acknowledge() {
    for (Message message : transport.takeSent()) {
      if (message instanceof AppendEntries append) {
        acknowledge(append);
      }
    }
  }

  /** Delivers the acknowledgement of a message that the node has sent. */
  public void acknowledge(AppendEntries append) {
    transport.deliver(new AppendEntriesResponse(
        LogId.FIRST,
        append.to(),
        A,
        append.term(),
        append.session(),
        append.round(),
        new Accepted(append.lastIndex()),
        0,
        REPORT));
  }

  public void append(NodeId leader, long term, EntryId previous, long commit, LogEntry... entries) {
    transport.deliver(
        new AppendEntries(LogId.FIRST, leader, A, term, 1, previous, List.of(entries), commit, 0));
  }

  /** Returns the indexes that the node has acknowledged since the last call. */
  public List<Long> takeAcknowledged() {
    List<Long> acknowledged = new ArrayList<>();
    for (Message message : transport.takeSent()) {
      if (message instanceof AppendEntriesResponse response
          && response.result() instanceof Accepted accepted) {
        acknowledged.add(accepted.matchIndex());
      }
    }
    return acknowledged;
  }

  /** Returns the node as remote clients use it. */
  public ServedNode<String, String> served() {
    return ((RaftNodeImpl<String, String>) node).served();
  }

  /** Returns a router of server A that knows no groups yet, and asks no other server. */
  public ClientRequestRouter newRouter() {
    StatusRelay relay = new StatusRelay(A, workers, _ -> {}, _ -> false);
    return new ClientRequestRouter(A, workers, relay, _ -> false, Set::of);
  }
}
