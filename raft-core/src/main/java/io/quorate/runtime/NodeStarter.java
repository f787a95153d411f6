// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime;

import io.quorate.DurableStateMachine;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.SnapshotPolicy;
import io.quorate.client.BuiltInMachine;
import io.quorate.core.api.CoreOptions;
import io.quorate.model.Bytes;
import io.quorate.model.Member;
import io.quorate.runtime.apply.RestoredState;
import io.quorate.runtime.context.FirstSnapshots;
import io.quorate.runtime.digest.StoredDigests;
import io.quorate.runtime.hook.StateMachineHooks;
import io.quorate.runtime.start.NodeSettings;
import io.quorate.runtime.start.RestoreCheck;
import io.quorate.runtime.start.StartMode;
import io.quorate.runtime.start.StartObserver;
import io.quorate.runtime.start.StoredState;
import io.quorate.runtime.storage.ServerResources;
import io.quorate.runtime.worker.Durations;
import io.quorate.runtime.worker.ThreadWorkers;
import io.quorate.runtime.worker.Workers;
import io.quorate.session.LogRules;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Starts nodes: reads their logs, restores their state machines, and starts their workers. */
public final class NodeStarter {
  /**
   * Longest delay of a message that only reports a commit. Without the delay, a leader with few
   * commands would send twice as many messages.
   */
  private static final long COMMIT_DELAY_NANOS = 5_000_000;

  /** Longer than the usual gap between the batches of a group on a busy server. */
  private static final long COALESCING_DELAY_NANOS = 50_000_000;

  /** Enough commits to even out the jitter of a disk. */
  private static final int THRIFT_WINDOW = 32;

  /**
   * Size of a witness's cache. A witness applies nothing, and sends entries only in the short times
   * in which it leads.
   */
  private static final long WITNESS_CACHE_BYTES = 64 << 10;

  private NodeStarter() {}

  /**
   * Starts a node that has a server for itself. The node closes the resources of the server, also
   * if it cannot start.
   *
   * @throws IllegalStateException if the storage contains data at a first start, or is empty at a
   *     later one
   * @throws IOException if the storage cannot be read or the transport cannot listen
   */
  public static <C, R> RaftNode<C, R> start(
      ServerResources resources, NodeSettings<C, R> settings, @Nullable Boolean openAdministration)
      throws IOException {
    ServerRuntime server =
        ServerRuntime.forOneNode(resources, new ThreadWorkers("quorate-" + resources.self()));
    server.openAdministration(openAdministration);
    return start(
        server, settings, coreOptions(settings.config()), new SecureRandom(), CoreObserver.NONE);
  }

  /** Starts a node on a server that can have others. */
  public static <C, R> RaftNode<C, R> start(ServerRuntime server, NodeSettings<C, R> settings)
      throws IOException {
    CoreOptions options = coreOptions(settings.config()).with(changed -> changed.quiescence = true);
    return start(server, settings, options, new SecureRandom(), CoreObserver.NONE);
  }

  /**
   * Starts a node that has a server for itself with the given workers, random source and observer.
   */
  public static <C, R> RaftNode<C, R> start(
      ServerResources resources,
      NodeSettings<C, R> settings,
      Workers workers,
      RandomGenerator random,
      CoreObserver observer)
      throws IOException {
    return start(
        ServerRuntime.forOneNode(resources, workers),
        settings,
        coreOptions(settings.config()),
        random,
        observer);
  }

  /**
   * Starts a node on a server. The options of the core can differ from {@link RaftConfig}. For
   * example, simulations leave out protections. If the server is only there for this node and the
   * node cannot start, the server is closed.
   */
  public static <C, R> RaftNode<C, R> start(
      ServerRuntime server,
      NodeSettings<C, R> settings,
      CoreOptions options,
      RandomGenerator random,
      CoreObserver observer)
      throws IOException {
    ServerParts shared = server.parts();
    server.reserve(settings.group());
    try {
      checkEntrySizes(settings.config(), server.resources().transport().maxEntryBytes());
      checkVersion(settings);
      RestoreCheck.require(settings.stateMachine());
      if (settings.stateMachine() instanceof DurableStateMachine) {
        FirstSnapshots.warnOfLostHistory(settings.config().snapshots(), settings.group());
      }
      if (settings.stateMachine() instanceof BuiltInMachine builtIn) {
        builtIn.onStart(settings.config());
      }
      if (settings.startMode() instanceof StartMode.Seeds given) {
        server.resources().transport().seeds(given.addresses());
      }
      if (shared.workers instanceof ThreadWorkers) {
        StateMachineHooks.useNode(settings.stateMachine(), null);
      }
      RestoredState restored = new StoredState(
              shared.resources, shared.log, shared.workers, shared.results, settings)
          .load(random, server::checkNewGroup);
      StoredDigests digests = StoredDigests.load(
          settings.isWitness() ? null : shared.resources.snapshots(),
          settings.group(),
          restored.start(),
          settings.config().digestVersion());
      long tornWriteWait = RestartWaits.afterTornWrite(
          settings.config(), shared.resources.storage(), shared.workers.clockMillis());
      CoreOptions coreOptions = options.with(changed -> {
        changed.restartWait = Math.max(changed.restartWait, tornWriteWait);
        changed.witness = settings.isWitness();
        SnapshotPolicy policy = settings.config().snapshots();
        changed.copiesForNewMembers = settings.stateMachine() instanceof DurableStateMachine;
        changed.joinsBySnapshot = policy
            .joinBySnapshot()
            .orElse(changed.copiesForNewMembers || !FirstSnapshots.keepsWholeLog(policy));
        // An application sets automaticVersion for its own releases, not for those of the library.
        if (settings.stateMachine() instanceof BuiltInMachine builtIn) {
          changed.raiseVersion = false;
          changed.baseVersion = builtIn.baseVersion();
        }
        if (settings.isWitness()) {
          changed.cacheBytes = Math.min(changed.cacheBytes, WITNESS_CACHE_BYTES);
        }
      });
      // The core needs many random numbers, but they need not be secret.
      RandomGenerator timeouts = new SplittableRandom(random.nextLong());
      NodeParts<C, R> parts = new NodeParts<>(
          shared,
          settings,
          coreOptions,
          restored,
          digests,
          secretOfRules(settings, random),
          timeouts);
      NodeRuntime<C, R> runtime = new NodeRuntime<>(server, parts, observer);
      RaftNodeImpl<C, R> node = new RaftNodeImpl<>(runtime, settings.application());
      if (shared.workers instanceof ThreadWorkers) {
        StateMachineHooks.useNode(settings.stateMachine(), node);
      }
      server.clients().serve(node.served());
      try {
        runtime.start();
      } catch (Throwable e) {
        runtime.close();
        throw e;
      }
      if (shared.resources.transport() instanceof StartObserver fixture) {
        fixture.onNodeStarted(node, settings);
      }
      return node;
    } catch (Throwable e) {
      server.onNodeEnded();
      throw e;
    } finally {
      // The workers of the node still use the group.
      shared.log.refCount().remove(settings.group());
    }
  }

  private static Bytes secretOfRules(NodeSettings<?, ?> settings, RandomGenerator random) {
    return StateMachineHooks.hasRules(settings.stateMachine()) && !settings.isWitness()
        ? LogRules.drawSecret(random)
        : Bytes.EMPTY;
  }

  /**
   * Refuses settings that allow entries or chunks too large for a message. Such an entry would
   * never commit, and neither would the entries behind it (A9).
   */
  private static void checkEntrySizes(RaftConfig config, long maxEntryBytes) {
    long largest = Math.max(
        config.snapshots().chunkBytes(),
        Math.max(config.maxCommandBytes(), config.maxBatchBytes()));
    if (largest > maxEntryBytes) {
      throw new IllegalArgumentException("maxCommandBytes ("
          + config.maxCommandBytes()
          + "), maxBatchBytes ("
          + config.maxBatchBytes()
          + ") or the snapshots' chunkBytes ("
          + config.snapshots().chunkBytes()
          + ") exceeds the limit of this transport for one message: "
          + maxEntryBytes
          + " bytes beside its headers. Lower each setting above that in the RaftConfig");
    }
  }

  /** Refuses a version that would make the others take this server for a witness. */
  private static void checkVersion(NodeSettings<?, ?> settings) {
    if (!settings.isWitness() && settings.stateMachine().version() == Member.EVERY_VERSION) {
      throw new IllegalArgumentException("StateMachine.version() returns Integer.MAX_VALUE,"
          + " but must return the latest version that this release supports");
    }
  }

  /** Returns the options of the core for these settings of a server. */
  public static CoreOptions coreOptions(RaftConfig config) {
    return CoreOptions.defaults(
            Durations.nanos(config.electionTimeout()), Durations.nanos(config.heartbeatInterval()))
        .with(options -> {
          options.maxInflightBytes = config.maxInflightBytes();
          options.maxBatchBytes = config.maxBatchBytes();
          options.cacheBytes = config.cacheBytes();
          options.electionTimers = config.electionTimers();
          options.restartWait = RestartWaits.usual(config);
          options.raiseVersion = config.automaticVersion();
          options.relayFrom = config.copyFrom();
          options.leaseShare = config.leaseReads() ? leaseShare(config.maxClockDrift()) : 0;
          options.maxWriteStall = Durations.nanos(config.maxWriteStall());
          options.maxApplyStall = Durations.nanos(config.maxApplyStall());
          options.requestTimeout = Durations.nanos(config.requestTimeout());
          options.commitDelay = Math.min(COMMIT_DELAY_NANOS, options.heartbeatInterval / 4);
          options.coalescingDelay = coalescingDelay(options);
          // An external election may pick a held voter, which cannot win.
          options.thriftWindow =
              config.thriftyReplication() && config.electionTimers() ? THRIFT_WINDOW : 0;
        });
  }

  /** Returns a delay that no check takes for a stall or a backlog. */
  private static long coalescingDelay(CoreOptions.Draft options) {
    long limit =
        Math.min(options.requestTimeout, Math.min(options.maxWriteStall, options.maxApplyStall));
    return Math.min(COALESCING_DELAY_NANOS, Math.min(options.heartbeatInterval / 2, limit / 20));
  }

  /**
   * Returns the part of a follower's promise that a leader may rely on. The leader's clock may be
   * slow by the drift, and the follower's clock fast by the drift.
   */
  private static double leaseShare(double drift) {
    return Math.min((1 - drift) / (1 + drift), 0.999_999);
  }
}
