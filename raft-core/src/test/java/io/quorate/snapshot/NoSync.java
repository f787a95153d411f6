// SPDX-License-Identifier: Apache-2.0
package io.quorate.snapshot;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/** Skips all syncs to make tests faster. Only a power failure could show the difference. */
class NoSync extends FileOperations {
  /** Runs the sync at once, so that the operations have the same order in each run. */
  @Override
  void inBackground(Runnable sync) {
    sync.run();
  }

  @Override
  void sync(Path file, FileChannel channel) throws IOException {}

  @Override
  void syncDirectory(Path directory) throws IOException {}
}
