// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.RaftServer;
import io.quorate.log.StoppedLog;
import io.quorate.model.EntryId;
import io.quorate.model.GroupId;
import io.quorate.model.RecoveredLog;
import io.quorate.spi.StorageDirectory;
import io.quorate.spi.disk.DirectorySearch;
import io.quorate.spi.disk.DiskLayout;
import io.quorate.text.Printable;
import io.quorate.text.UserInput;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;

/**
 * A data directory that holds only the structures of one cluster. The library does not store the
 * kind of a state machine. So this class adds the file {@code cluster}, which has the name in one
 * line.
 */
record ClusterDirectory(Path path, String cluster) {
  private static final String MARK = "cluster";
  private static final int MAX_MARK_BYTES = 4096;

  /** Starts a server in this directory, unless the directory belongs to something else. */
  RaftServer start(RaftServer.Builder builder) throws IOException {
    boolean isMarked = Files.exists(path.resolve(MARK));
    if (isMarked) {
      requireSameCluster();
    } else if (DirectorySearch.has(path.resolve("log"), DiskLayout.SEGMENT_LOG)) {
      requireNoForeignLog();
    }
    RaftServer server = builder.start();
    try {
      requireNoOtherGroup(server.groups());
      if (!isMarked) {
        StorageDirectory.write(path, MARK, cluster + "\n");
      }
      return server;
    } catch (IOException | RuntimeException e) {
      server.close();
      throw e;
    }
  }

  private void requireSameCluster() throws IOException {
    try (InputStream in = Files.newInputStream(path.resolve(MARK))) {
      String stored = UserInput.strip(new String(in.readNBytes(MAX_MARK_BYTES), UTF_8));
      if (!stored.equals(cluster)) {
        throw new IOException(path + " contains the data of the cluster " + Printable.of(stored)
            + ", not of " + cluster + ". Correct the cluster or the path");
      }
    }
  }

  /** Refuses a log that another program has used, whose cluster and state machine are unknown. */
  private void requireNoForeignLog() throws IOException {
    try (StoppedLog logs = StoppedLog.open(path.resolve("log"))) {
      requireNoOtherGroup(logs.groups().stream().map(GroupId::value).toList());
      if (logs.log(new GroupId(ServerCommand.GROUP))
          .filter(log -> !isJustRestored(log))
          .isPresent()) {
        throw new IOException(path + " contains the data of another program. If its group 1 has the"
            + " structures of the cluster " + cluster + ", write that name into "
            + path.resolve(MARK));
      }
    }
  }

  /**
   * A restore leaves a snapshot with a single voter, no entries, and a later term without a vote.
   */
  private static boolean isJustRestored(RecoveredLog log) {
    EntryId last = log.base().lastIncluded();
    return last.index() > 0
        && log.lastIndex() == last.index()
        && log.configuration().voters().size() == 1
        && log.hardState().term() > last.term()
        && log.hardState().votedFor() == null;
  }

  private void requireNoOtherGroup(Collection<Long> groups) throws IOException {
    for (long group : groups) {
      if (group != ServerCommand.GROUP) {
        throw new IOException(path + " contains the data of group " + group
            + ", but this server runs only group 1. Correct the path");
      }
    }
  }
}
