// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility.logs;

import io.quorate.log.files.LogFiles;
import io.quorate.log.files.OpenLogFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * The files of a process that dies in the middle of a write, when the cleaner has copied some logs
 * and a part of the next one.
 */
final class DyingFiles implements LogFiles {
  private static final int WHOLE_PIECES = 3;

  // See docs/design/storage.md.
  private static final int GROUP_AT = 16;
  private static final int TYPE_AT = 28;
  private static final int BODY_AT = 32;
  private static final int CHANGE = 3;
  private static final byte ONLY_TRUNCATION = 4;

  private final LogFiles files;
  private final Runnable death;
  private int pieces;

  DyingFiles(LogFiles files, Runnable death) {
    this.files = files;
    this.death = death;
  }

  /** Returns whether a batch is the fatal one. The truncations of the groups have a hard state. */
  private boolean isFatal(ByteBuffer batch) {
    if (batch.remaining() <= BODY_AT
        || batch.getInt(TYPE_AT) != CHANGE
        || batch.get(BODY_AT) != ONLY_TRUNCATION) {
      return false;
    }
    if (batch.getLong(GROUP_AT) == 0) {
      throw new AssertionError("this round is no merge, because it copies the large entries");
    }
    boolean continuesCopy = batch.getLong(BODY_AT + 1) > 1;
    return ++pieces > WHOLE_PIECES && continuesCopy;
  }

  private OpenLogFile watched(OpenLogFile file) {
    return new OpenLogFile() {
      @Override
      public void write(ByteBuffer source, long position) throws IOException {
        if (isFatal(source.slice())) {
          file.write(source.slice(source.position(), 512), position);
          death.run();
        }
        file.write(source, position);
      }

      @Override
      public long size() throws IOException {
        return file.size();
      }

      @Override
      public void read(ByteBuffer target, long position) throws IOException {
        file.read(target, position);
      }

      @Override
      public void sync() throws IOException {
        file.sync();
      }

      @Override
      public void close() throws IOException {
        file.close();
      }
    };
  }

  @Override
  public OpenLogFile create(String name) throws IOException {
    return watched(files.create(name));
  }

  @Override
  public OpenLogFile open(String name) throws IOException {
    return watched(files.open(name));
  }

  @Override
  public List<String> names() throws IOException {
    return files.names();
  }

  @Override
  public void rename(String from, String to) throws IOException {
    files.rename(from, to);
  }

  @Override
  public void delete(String name) throws IOException {
    files.delete(name);
  }

  @Override
  public void syncNames() throws IOException {
    files.syncNames();
  }

  @Override
  public long usableBytes() throws IOException {
    return files.usableBytes();
  }

  @Override
  public long reservedBytes() {
    return files.reservedBytes();
  }

  @Override
  public String path(String name) {
    return files.path(name);
  }

  @Override
  public void close() throws IOException {
    files.close();
  }
}
