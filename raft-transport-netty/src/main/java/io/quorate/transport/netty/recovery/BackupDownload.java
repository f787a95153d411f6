// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.recovery;

import static java.util.Objects.requireNonNull;

import io.quorate.RaftException;
import io.quorate.RaftStatus;
import io.quorate.ServerReport;
import io.quorate.SnapshotFailedException;
import io.quorate.UnavailableException;
import io.quorate.backup.Backup;
import io.quorate.backup.output.BackupWriter;
import io.quorate.client.ClientRequest.BeginBackup;
import io.quorate.client.ClientRequest.ReadBackup;
import io.quorate.client.ClientResponse;
import io.quorate.client.RequestFlag;
import io.quorate.concurrent.RequestFuture;
import io.quorate.concurrent.Waits;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.Finding;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.text.FindingKind;
import io.quorate.transport.netty.client.AdminCall;
import io.quorate.transport.netty.client.BackupCall;
import io.quorate.transport.netty.client.ClientCall;
import io.quorate.transport.netty.client.RunningClient;
import io.quorate.transport.netty.threads.NetworkThread;
import io.quorate.wire.Fields;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes a backup to a file, one part after the other. It has a thread of its own, because the disk
 * may be slow. Only one part is in memory at a time.
 */
public final class BackupDownload {
  /** Longest time for one part. A server can restart within this time. */
  private static final Duration PART_TIMEOUT = Duration.ofMinutes(1);

  /** Time after which a download without a connection to its source looks for another one. */
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final RunningClient client;
  private final Path file;
  private final Duration timeout;
  private final boolean isLocal;

  /** Servers that have begun the backup. None is chosen twice, so the download ends. */
  private final Set<NodeId> used = new HashSet<>();

  /** A server that has taken a snapshot for this download. */
  private record Source(NodeId server, Backup backup) {}

  /** Ends the reading from one source, because another one is ready. */
  private static final class SourceReplaced extends RuntimeException {
    private static final long serialVersionUID = 1;
    private final transient Source next;

    SourceReplaced(Source next) {
      this.next = next;
    }
  }

  /**
   * Creates a download that has not begun.
   *
   * @param timeout longest time to find the server
   */
  public BackupDownload(RunningClient client, Path file, Duration timeout) {
    this(client, file, timeout, false);
  }

  /** Returns a download that needs no quorum, and may lack completed commands. */
  public static BackupDownload ofLocalState(RunningClient client, Path file, Duration timeout) {
    return new BackupDownload(client, file, timeout, true);
  }

  private BackupDownload(RunningClient client, Path file, Duration timeout, boolean isLocal) {
    this.isLocal = isLocal;
    this.client = client;
    this.file = requireNonNull(file, "file");
    this.timeout = timeout;
  }

  /** Starts the download from this server, or from any follower if there is none. */
  public CompletableFuture<Backup> start(@Nullable NodeId server) {
    CompletableFuture<Backup> result = new RequestFuture<>(NetworkThread::isCurrent);
    Runnable task = () -> {
      try {
        result.complete(runAgainIfLost(server));
      } catch (CompletionException e) {
        Throwable cause = e.getCause();
        result.completeExceptionally(cause == null ? e : cause);
      } catch (Throwable e) {
        result.completeExceptionally(e);
      }
    };
    try {
      client.startBackup(task);
    } catch (OutOfMemoryError noThread) {
      result.completeExceptionally(noThread);
    }
    return result;
  }

  /** A server loses the captured files of a database when it restarts, or its disk fills. */
  private Backup runAgainIfLost(@Nullable NodeId given) throws IOException {
    try {
      return run(given);
    } catch (CompletionException failedPart) {
      if (failedPart.getCause() instanceof SnapshotFailedException) {
        return run(given);
      }
      throw failedPart;
    }
  }

  private Backup run(@Nullable NodeId given) throws IOException {
    BackupWriter.requireNew(file);
    used.clear();
    Source source = given == null
        ? beginAtFirst(candidates(), Fields.NONE)
        : beginAtFirst(List.of(given), RequestFlag.NAMED_BACKUP_SERVER.addTo(Fields.NONE));
    while (true) {
      Source present = source;
      try {
        BackupWriter.write(
            file,
            present.backup,
            offset -> given == null
                ? readOrReplace(present, offset)
                : read(present, offset, PART_TIMEOUT));
        return present.backup;
      } catch (SourceReplaced e) {
        source = e.next;
      } catch (BackupWriter.DamagedContentException e) {
        // Without a quorum, the operator decides whether an older state will do.
        if (given != null || isLocal) {
          throw e;
        }
        source = beginElsewhere(null).orElseThrow(() -> e);
      }
    }
  }

  /**
   * Keeps a failed source until another one has begun, because the source may be restarting, and
   * the quorum may need it. Without a quorum, the others may have an older state, so they come
   * last.
   */
  private Bytes readOrReplace(Source source, long offset) {
    if (!isLocal) {
      try {
        return read(source, offset, TIMEOUT);
      } catch (CompletionException e) {
        boolean isSilent = e.getCause() instanceof UnavailableException;
        replaceSource(isSilent ? source.server : null);
        if (!isSilent) {
          throw e;
        }
      }
    }
    try {
      return read(source, offset, PART_TIMEOUT);
    } catch (CompletionException e) {
      if (e.getCause() instanceof UnavailableException) {
        replaceSource(null);
      }
      throw e;
    }
  }

  /** Throws {@link SourceReplaced} if another server begins the backup. */
  private void replaceSource(@Nullable NodeId unlessBack) {
    Optional<Source> next = beginElsewhere(unlessBack);
    if (next.isPresent()) {
      throw new SourceReplaced(next.get());
    }
  }

  /**
   * Begins at another server, unless this one answers again: the client's own line may have failed.
   */
  private Optional<Source> beginElsewhere(@Nullable NodeId unlessBack) {
    try {
      List<NodeId> servers = candidates();
      return unlessBack != null && servers.contains(unlessBack)
          ? Optional.empty()
          : Optional.of(beginAtFirst(servers, Fields.NONE));
    } catch (RaftException | CompletionException _) {
      return Optional.empty(); // The failure of the present source is the one to report.
    }
  }

  private List<NodeId> candidates() {
    List<ServerReport> reports = Waits.join(client.reports(ClientCall.deadlineAfter(timeout)));
    return isLocal ? chooseLocal(reports) : choose(reports);
  }

  /** Begins at the first unused one of these servers that can take a snapshot. */
  private Source beginAtFirst(List<NodeId> servers, Fields fields) {
    RaftException failure = new SnapshotFailedException("no server that can take one has answered");
    for (NodeId server : servers) {
      if (used.contains(server)) {
        continue;
      }
      try {
        Backup backup =
            begin(server, isLocal ? RequestFlag.UNCONFIRMED_BACKUP.addTo(fields) : fields);
        used.add(server);
        return new Source(server, backup);
      } catch (RaftException e) {
        failure = e;
      }
    }
    throw failure;
  }

  private Backup begin(NodeId server, Fields fields) {
    try {
      return Waits.join(client.start(new AdminCall<>(
          new BeginBackup(server),
          fields,
          BackupDownload::description,
          SnapshotFailedException::new,
          ClientCall.deadlineAfter(timeout))));
    } catch (CompletionException e) {
      throw e.getCause() instanceof RaftException known ? known : e;
    }
  }

  private Bytes read(Source source, long offset, Duration retryTime) {
    Backup backup = source.backup;
    ReadBackup part =
        new ReadBackup(source.server, backup.last(), backup.snapshot().checksum(), offset);
    return Waits.join(client.start(new BackupCall(
        part, ClientCall.deadlineAfter(retryTime), ClientCall.deadlineAfter(PART_TIMEOUT))));
  }

  /**
   * Returns the servers that can take a snapshot, the best one first. That is the follower that has
   * applied most, because a snapshot may pause the state machine, and the leader has more to do.
   * Servers whose log takes no entries come last. They may still have a snapshot, or room for one.
   */
  static List<NodeId> choose(List<ServerReport> servers) {
    return usable(servers)
        .filter(status -> status.leader() != null)
        .sorted(Comparator.comparing(RaftStatus::diskFull)
            .thenComparing(status -> status.role() == RaftRole.LEADER)
            .thenComparing(Comparator.comparingLong(RaftStatus::lastApplied).reversed()))
        .map(RaftStatus::self)
        .toList();
  }

  /** Returns the servers that can take a snapshot without a leader, the latest state first. */
  private static List<NodeId> chooseLocal(List<ServerReport> servers) {
    return usable(servers)
        .filter(status -> status.lastApplied() > 0)
        .filter(status -> !status.configuration().member(status.self()).isWitness())
        .sorted(Comparator.comparingLong(RaftStatus::lastApplied)
            .reversed()
            .thenComparing(RaftStatus::diskFull))
        .map(RaftStatus::self)
        .toList();
  }

  private static Stream<RaftStatus> usable(List<ServerReport> servers) {
    List<NodeId> outvoted =
        servers.stream().flatMap(report -> outvoted(report).stream()).toList();
    return servers.stream()
        .map(ServerReport::status)
        .filter(status -> status.stopReason() == null && !status.removed())
        .filter(status -> !outvoted.contains(status.self()));
  }

  /**
   * Returns the servers whose state differs according to a report, if the other voters with state
   * machines are a majority. A diverged server refuses the backup itself, but only once the verdict
   * has reached it.
   */
  private static List<NodeId> outvoted(ServerReport report) {
    List<NodeId> differing = report.health().findings().stream()
        .filter(finding -> FindingKind.STATE_DIFFERS.is(finding.kind()))
        .map(Finding::server)
        .toList();
    ClusterConfiguration configuration = report.status().configuration();
    List<NodeId> voters = configuration.allVoters().stream()
        .filter(voter -> !configuration.member(voter).isWitness())
        .toList();
    long others = voters.stream().filter(voter -> !differing.contains(voter)).count();
    return 2 * others > voters.size() ? differing : List.of();
  }

  private static Backup description(ClientResponse response) {
    try {
      return Backup.read(new ByteArrayInputStream(response.content().toByteArray()));
    } catch (IOException e) {
      throw new UncheckedIOException("the server has sent an invalid description", e);
    }
  }
}
