// SPDX-License-Identifier: Apache-2.0
package io.quorate.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.GroupId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.spi.SnapshotSink;
import io.quorate.spi.SnapshotStore;
import io.quorate.spi.StoredSnapshot;
import java.io.File;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class ReplacedFileTest {
  private static final byte[] CONTENT = {1, 2, 3};

  /** Refuses to replace an open file. */
  private static final class LikeWindows extends FileOperations {
    @Override
    void move(Path from, Path to) throws IOException {
      for (File descriptor : new File("/proc/self/fd").listFiles()) {
        if (descriptor.getCanonicalFile().equals(to.toFile().getCanonicalFile())) {
          throw new AccessDeniedException(to.toString());
        }
      }
      super.move(from, to);
    }
  }

  @Test
  void aSnapshotThatWasSentIsClosedBeforeItIsReplaced(@TempDir Path directory) throws IOException {
    try (SnapshotStore store = FileSnapshotStore.open(directory, new LikeWindows(), 1 << 20)) {
      assertThat(store.read(GroupId.FIRST, publish(store), 0, 3)).isEqualTo(CONTENT);
      assertThat(store.read(GroupId.FIRST, publish(store), 0, 3)).isEqualTo(CONTENT);
    }
  }

  private static StoredSnapshot publish(SnapshotStore store) throws IOException {
    var metadata = new SnapshotMetadata(new EntryId(1, 1), ClusterConfiguration.EMPTY, 0);
    try (SnapshotSink sink = store.create(GroupId.FIRST, metadata)) {
      sink.write(CONTENT, 0, CONTENT.length);
      return sink.publish();
    }
  }
}
