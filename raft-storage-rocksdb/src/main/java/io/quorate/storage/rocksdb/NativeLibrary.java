// SPDX-License-Identifier: Apache-2.0
package io.quorate.storage.rocksdb;

import io.quorate.spi.StorageDirectory;
import io.quorate.text.SafeLogger;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URL;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import org.rocksdb.RocksDB;
import org.rocksdb.util.Environment;

/**
 * Loads RocksDB's native code from a file in the log's directory.
 *
 * <p>RocksDB itself unpacks this code into a new temporary file at each start. A killed process
 * does not remove its file. So the files of a server that is often killed would fill the disk.
 *
 * <p>Windows cannot delete a loaded library, so nobody could delete the log's directory until the
 * process ends. There, all logs share one file for each build of RocksDB in the temporary
 * directory.
 */
final class NativeLibrary {
  private static final SafeLogger LOG = SafeLogger.of(NativeLibrary.class);
  private static final int BLOCK_BYTES = 64 << 10;

  private NativeLibrary() {}

  /**
   * Loads the native code, unless this process has already loaded it.
   *
   * @param logDirectory the log's directory, which the caller has locked against other processes
   */
  static synchronized void load(Path logDirectory) throws IOException {
    if (RocksDB.rocksdbVersion() != null) {
      return;
    }
    URL packed =
        RocksDB.class.getClassLoader().getResource(Environment.getJniLibraryFileName("rocksdb"));
    // RocksDB.loadLibrary(List) searches for this name, which differs from the name in the jar.
    String name = Environment.getJniLibraryFileName("rocksdbjni");
    Path directory = Environment.isWindows() ? temporaryDirectory() : logDirectory;
    try {
      if (packed != null) {
        if (Environment.isWindows()) {
          directory = unpackShared(packed, directory, name);
        } else {
          unpack(packed, directory.resolve(name));
        }
        RocksDB.loadLibrary(List.of(directory.toAbsolutePath().toString()));
        return;
      }
    } catch (IOException e) {
      throw new IOException(
          "cannot unpack RocksDB's native library into " + directory + ": " + e.getMessage(), e);
    } catch (UnsatisfiedLinkError | OverlappingFileLockException e) {
      // This happens if the file system is mounted with the option noexec, or if another class
      // loader uses the file.
      LOG.warn("RocksDB uses a temporary file for its native library: {}", e.getMessage());
    }
    try {
      RocksDB.loadLibrary();
    } catch (RuntimeException | UnsatisfiedLinkError e) {
      throw new IOException(
          "cannot load RocksDB's native library from " + directory + " or from "
              + temporaryDirectory() + ": " + e.getMessage(),
          e);
    }
  }

  private static Path temporaryDirectory() {
    return Path.of(System.getProperty("java.io.tmpdir"));
  }

  /**
   * Writes the library into a directory that other processes may use at the same time, and returns
   * that directory. Its name depends on the content, so a file that is in use is never replaced.
   */
  static Path unpackShared(URL packed, Path parent, String name) throws IOException {
    CRC32C crc = new CRC32C();
    try (InputStream library = new CheckedInputStream(packed.openStream(), crc)) {
      library.transferTo(OutputStream.nullOutputStream());
    }
    Path directory = parent.resolve("quorate-rocksdb-" + Long.toHexString(crc.getValue()));
    StorageDirectory.create(directory);
    try (FileChannel lock = FileChannel.open(
        directory.resolve(StorageDirectory.LOCK_FILE),
        StandardOpenOption.CREATE,
        StandardOpenOption.WRITE)) {
      lock.lock(); // Closing the channel releases the lock.
      unpack(packed, directory.resolve(name));
    }
    return directory;
  }

  /** Writes the library to a file, unless the file already has the same content. */
  private static void unpack(URL packed, Path file) throws IOException {
    if (Files.exists(file) && hasContent(file, packed)) {
      return;
    }
    // An earlier process may still use the old file. So a new file replaces it instead of changing
    // it.
    Path draft = file.resolveSibling(file.getFileName() + ".tmp");
    try (InputStream library = packed.openStream()) {
      Files.copy(library, draft, StandardCopyOption.REPLACE_EXISTING);
      Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(draft);
    }
  }

  private static boolean hasContent(Path file, URL expected) throws IOException {
    try (InputStream library = expected.openStream();
        InputStream found = Files.newInputStream(file)) {
      byte[] block;
      do {
        block = library.readNBytes(BLOCK_BYTES);
        if (!Arrays.equals(block, found.readNBytes(BLOCK_BYTES))) {
          return false;
        }
      } while (block.length > 0);
      return true;
    }
  }
}
