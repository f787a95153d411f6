// SPDX-License-Identifier: Apache-2.0
package io.quorate.log.files;

import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The files in the directory of a log. The log reaches its disk only through this interface, so
 * that tests can replace the disk by a faulty one in memory.
 *
 * <p>Any thread may call the methods.
 */
public interface LogFiles extends AutoCloseable {
  /** Returns the names of all files, in any order. */
  List<String> names() throws IOException;

  /** Creates an empty file, or empties an existing one. */
  OpenLogFile create(String name) throws IOException;

  /** Opens an existing file for reading and writing. */
  OpenLogFile open(String name) throws IOException;

  /** Renames a file in one atomic step. Replaces an existing file with the new name. */
  void rename(String from, String to) throws IOException;

  /** Deletes a file, if it exists. */
  void delete(String name) throws IOException;

  /** Makes all earlier changes of names durable. */
  void syncNames() throws IOException;

  /**
   * Returns a value that tells an existing file from a later one with the same name, or null if the
   * file system has none.
   */
  default @Nullable Object identity(String name) throws IOException {
    return null;
  }

  /** Returns the free space on the disk. */
  long usableBytes() throws IOException;

  /** Returns the space that the server needs for other files on the same disk. */
  long reservedBytes();

  /** Returns the wall clock in milliseconds since 1970. */
  default long clockMillis() {
    return System.currentTimeMillis();
  }

  /** Returns the full path of a file, for messages. */
  String path(String name);

  /** Allows others to open the directory. */
  @Override
  void close() throws IOException;
}
