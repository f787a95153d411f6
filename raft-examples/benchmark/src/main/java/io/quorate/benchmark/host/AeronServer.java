// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.host;

import io.aeron.Aeron;
import io.aeron.AeronCounters;
import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.RethrowingErrorHandler;
import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ClusterControl;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.logbuffer.Header;
import io.quorate.benchmark.engine.ChildMain;
import java.io.File;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NoOpLock;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.YieldingIdleStrategy;
import org.jspecify.annotations.Nullable;

/**
 * A member of Aeron Cluster. Its agents poll, and are meant to have a core each. Here one thread
 * runs the media driver, the archive, the consensus module and the client, and another one runs the
 * service.
 */
final class AeronServer implements Target {
  /** Without an interface, a sender would bind its socket to all addresses. */
  static final String UDP = "aeron:udp?interface=" + HostSettings.LOOPBACK;

  static final String ANY_PORT = UDP + "|endpoint=" + HostSettings.LOOPBACK + ":0";

  private static final String LOCAL_CONTROL = "aeron:ipc?term-length=64k";
  private static final int ARCHIVE_PORT = 4;
  private static final int SYNC_DATA = 1;
  private static final int BUFFER_BYTES = 2 << 20;
  private static final long REST_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
  private static final long FOLLOWER_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  private final HostSettings settings;
  private final int number;
  private final PeerState state;
  private final AeronSession session;
  private volatile boolean isLeader;
  private volatile boolean isResting;

  AeronServer(HostSettings settings, int number) {
    this.settings = settings;
    this.number = number;
    state = PeerState.of(settings.scenario());
    AgentInvoker driver = MediaDriver.launch(new MediaDriver.Context()
            .threadingMode(ThreadingMode.INVOKER)
            .mtuLength(8 << 10)
            .ipcTermBufferLength(4 << 20)
            .publicationTermBufferLength(4 << 20)
            .socketRcvbufLength(BUFFER_BYTES)
            .socketSndbufLength(BUFFER_BYTES)
            .initialWindowLength(BUFFER_BYTES)
            .errorHandler(Throwable::printStackTrace))
        .sharedAgentInvoker();
    AgentInvoker archive = Archive.launch(archive(driver)).invoker();
    session = new AeronSession(connect(driver), settings);
    Aeron ofConsensus = connect(driver);
    new Thread(() -> runAgents(ofConsensus, archive), "agents").start();
    ClusteredServiceContainer.launch(new ClusteredServiceContainer.Context()
        .clusteredService(new Service())
        .clusterDir(directory("cluster"))
        .archiveContext(archiveClient())
        .logFragmentLimit(AeronSession.BATCH)
        .idleStrategySupplier(() -> idleStrategy(this::idleInService))
        .errorHandler(Throwable::printStackTrace));
  }

  private File directory(String name) {
    return settings.directory(number).resolve(name).toFile();
  }

  private Archive.Context archive(AgentInvoker driver) {
    return new Archive.Context()
        .threadingMode(ArchiveThreadingMode.INVOKER)
        .mediaDriverAgentInvoker(driver)
        .archiveDir(directory("archive"))
        .fileSyncLevel(SYNC_DATA)
        .catalogFileSyncLevel(SYNC_DATA)
        .controlChannel(UDP + "|endpoint=" + settings.address(number, ARCHIVE_PORT))
        .localControlChannel(LOCAL_CONTROL)
        .replicationChannel(ANY_PORT)
        .archiveClientContext(new AeronArchive.Context().controlResponseChannel(ANY_PORT))
        .recordingEventsEnabled(false)
        .errorHandler(Throwable::printStackTrace);
  }

  private static AeronArchive.Context archiveClient() {
    return new AeronArchive.Context()
        .lock(NoOpLock.INSTANCE)
        .controlRequestChannel(LOCAL_CONTROL)
        .controlResponseChannel(LOCAL_CONTROL);
  }

  /** Returns a client of the media driver that needs no thread. */
  private static Aeron connect(AgentInvoker driver) {
    return Aeron.connect(new Aeron.Context()
        .useConductorAgentInvoker(true)
        .driverAgentInvoker(driver)
        .clientLock(NoOpLock.INSTANCE)
        .subscriberErrorHandler(RethrowingErrorHandler.INSTANCE));
  }

  private ConsensusModule.Context consensus(Aeron aeron, AgentInvoker archive) {
    String members = String.join(
        "|",
        HostSettings.forAllServers(server -> IntStream.rangeClosed(0, ARCHIVE_PORT)
            .mapToObj(port -> settings.address(server, port))
            .collect(Collectors.joining(",", server + ",", ""))));
    return new ConsensusModule.Context()
        .useAgentInvoker(true)
        .aeron(aeron)
        .errorCounter(
            aeron.addCounter(AeronCounters.CLUSTER_CONSENSUS_MODULE_ERROR_COUNT_TYPE_ID, "errors"))
        // The module blocks at times, and the agents for which it waits share its thread.
        .idleStrategySupplier(() -> idleStrategy(archive::invoke))
        .archiveContext(archiveClient().agentInvoker(archive))
        .clusterMemberId(number)
        .clusterMembers(members)
        .clusterDir(directory("cluster"))
        .fileSyncLevel(SYNC_DATA)
        .isIpcIngressAllowed(true)
        .ingressFragmentLimit(AeronSession.BATCH)
        .ingressChannel(UDP)
        .consensusChannel(UDP + "|term-length=64k")
        .logChannel(UDP + "|term-length=16m")
        .replicationChannel(ANY_PORT)
        .errorHandler(Throwable::printStackTrace);
  }

  private void runAgents(Aeron aeron, AgentInvoker archive) {
    try {
      ConsensusModule.Context context = consensus(aeron, archive);
      AgentInvoker consensus = ConsensusModule.launch(context).conductorAgentInvoker();
      long snapshotCount = 0;
      while (!consensus.isClosed()) {
        // The archive invokes the media driver.
        int work = archive.invoke() + consensus.invoke();
        if (ElectionState.get(context.electionStateCounter()) == ElectionState.CLOSED) {
          isLeader = Cluster.Role.get(context.clusterNodeRoleCounter()) == Cluster.Role.LEADER;
          work += session.poll(isLeader);
          // A snapshot stops the whole cluster, and only an operator asks for one.
          if (isLeader
              && isResting
              && state.count() - snapshotCount > PeerState.COMMANDS_OF_SNAPSHOT) {
            snapshotCount = state.count();
            ClusterControl.ToggleState.SNAPSHOT.toggle(context.controlToggleCounter());
          }
        }
        if (work == 0) {
          idle();
        }
      }
      throw new IllegalStateException("the consensus module has ended");
    } catch (Throwable e) {
      ChildMain.fail(e);
    }
  }

  private void idle() {
    if (isResting) {
      LockSupport.parkNanos(REST_NANOS);
    } else {
      YieldingIdleStrategy.INSTANCE.idle();
    }
  }

  /** Nobody waits for the service of a follower, so it leaves the cores to the others. */
  private void idleInService() {
    if (isLeader || isResting) {
      idle();
    } else {
      LockSupport.parkNanos(FOLLOWER_NANOS);
    }
  }

  private static IdleStrategy idleStrategy(Runnable whenIdle) {
    return new IdleStrategy() {
      @Override
      public void idle(int work) {
        if (work <= 0) {
          idle();
        }
      }

      @Override
      public void idle() {
        whenIdle.run();
      }

      @Override
      public void reset() {}
    };
  }

  @Override
  public void setResting(boolean isResting) {
    this.isResting = isResting;
  }

  @Override
  public boolean isReady() {
    return session.isOpen();
  }

  @Override
  public boolean takesLoad() {
    return isLeader;
  }

  @Override
  public CompletableFuture<?> send(byte[] offered) {
    return session.send(state.newCommand(offered)).thenApply(state::decode);
  }

  /** Sends the query through the log, as a command. */
  @Override
  public CompletableFuture<?> read() {
    return session.send(state.newQuery()).thenApply(state::decode);
  }

  private final class Service implements ClusteredService {
    private final UnsafeBuffer reply = new UnsafeBuffer();

    @Override
    public void onSessionMessage(
        ClientSession client, long time, DirectBuffer buffer, int offset, int length, Header head) {
      byte[] request = new byte[length];
      buffer.getBytes(offset, request);
      reply.wrap(state.apply(request, 0, length, isLeader));
      // On a follower, the offer succeeds and sends nothing.
      while (client.offer(reply, 0, reply.capacity()) < 0) {
        idle();
      }
    }

    @Override
    public void onTakeSnapshot(ExclusivePublication snapshot) {
      UnsafeBuffer bytes = new UnsafeBuffer(state.snapshot());
      while (snapshot.offer(bytes) < 0) {
        idle();
      }
    }

    @Override
    public void onStart(Cluster cluster, @Nullable Image snapshot) {}

    @Override
    public void onSessionOpen(ClientSession client, long time) {}

    @Override
    public void onSessionClose(ClientSession client, long time, CloseReason reason) {}

    @Override
    public void onTimerEvent(long id, long time) {}

    @Override
    public void onRoleChange(Cluster.Role role) {}

    @Override
    public void onTerminate(Cluster cluster) {}
  }
}
