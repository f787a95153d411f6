// SPDX-License-Identifier: Apache-2.0
package io.quorate.snapshot;

import io.quorate.concurrent.BackgroundSync;
import io.quorate.spi.StorageDirectory;
import io.quorate.spi.disk.PrivateFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/**
 * The operations of a snapshot store on files. The result of a crash depends on which of them are
 * complete, so tests override them to stop or fail at each one.
 */
class FileOperations {
  /** Returns the number of bytes that this process can still write to the file system. */
  long usableSpace(Path directory) throws IOException {
    return Files.getFileStore(directory).getUsableSpace();
  }

  /** Opens a file for reading and writing. Creates the file if it does not exist. */
  FileChannel openForWriting(Path file) throws IOException {
    return PrivateFiles.open(
        file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
  }

  /** Makes the content of a file durable. */
  void sync(Path file, FileChannel channel) throws IOException {
    channel.force(true);
  }

  /** Runs a sync while the caller goes on writing. */
  void inBackground(Runnable sync) {
    BackgroundSync.onNewThread(sync);
  }

  /** Renames a file in one atomic step. Replaces an existing file with the new name. */
  void move(Path from, Path to) throws IOException {
    Files.move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
  }

  /** Deletes a file, if it exists. */
  void delete(Path file) throws IOException {
    Files.deleteIfExists(file);
  }

  /** Makes the names of the files in a directory durable. */
  void syncDirectory(Path directory) throws IOException {
    StorageDirectory.sync(directory);
  }
}
