// SPDX-License-Identifier: Apache-2.0
package io.quorate.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.RaftServer;
import io.quorate.memory.MemoryNetwork;
import io.quorate.model.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The share of {@code memoryBytes} that the index gets. */
class IndexMemoryTest {
  @Test
  @DisplayName("a server with little memory keeps the extents of its newest segment on the disk")
  void serverSetsLimit(@TempDir Path directory) throws IOException {
    SegmentLog log = SegmentLog.open(directory);
    RaftServer server = RaftServer.builder()
        .transport(new MemoryNetwork().transport(NodeId.of("a")))
        .storage(log)
        .memoryBytes(1 << 20)
        .start();
    try (server) {
      BusyGroups groups = new BusyGroups(10);
      log.write(Stream.generate(groups::turn).limit(300).flatMap(List::stream).toList());
      assertThat(directory).isDirectoryContaining("glob:**.index");
      groups.verify(log, 2_000);
    }
  }

  @Test
  @DisplayName("groups without snapshots are merged as soon as their positions fill their share")
  void mergesEarlier() throws IOException {
    FaultyDisk disk = new FaultyDisk(new SplittableRandom(1));
    SegmentLog log = SegmentLog.open(disk.start(), 256 << 10);
    log.limitIndex(8 << 10);
    BusyGroups groups = new BusyGroups(8);
    for (int segment = 0; segment < 50; segment++) {
      log.write(List.of(groups.append(0, 200 << 10)));
      log.write(groups.turn());
      assertThat(BusyGroups.stateBytes(disk)).isLessThan(8 << 10);
    }
    groups.verify(log, Long.MAX_VALUE);
  }
}
