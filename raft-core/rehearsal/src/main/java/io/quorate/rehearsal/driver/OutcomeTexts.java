// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal.driver;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The texts of the outcomes of a batch. Long ones wait in a file, because two of them can differ
 * anywhere, and thousands may not fit into the heap.
 */
final class OutcomeTexts {
  /** A text in memory, or else its place in the file. */
  private record Text(@Nullable String inMemory, long offset, int length) {}

  /** Beyond this size of the file, only the beginning of each text is kept. */
  private static final long MAX_FILE_BYTES = 1L << 28;

  private final List<Text> texts = new ArrayList<>();
  private final RandomAccessFile file;
  private long fileBytes;

  OutcomeTexts(Slot slot) throws IOException {
    file = new RandomAccessFile("outcomes-" + slot, "rw");
  }

  void clear() {
    texts.clear();
    fileBytes = 0;
  }

  void add(String text) throws IOException {
    if (text.length() <= Driver.MAX_CHARS || fileBytes > MAX_FILE_BYTES) {
      texts.add(new Text(Driver.shorten(text), 0, 0));
      return;
    }
    byte[] bytes = text.getBytes(UTF_8);
    file.seek(fileBytes);
    file.write(bytes);
    texts.add(new Text(null, fileBytes, bytes.length));
    fileBytes += bytes.length;
  }

  /** Returns a text in UTF-8. */
  byte[] get(int position) throws IOException {
    Text text = texts.get(position);
    if (text.inMemory() != null) {
      return text.inMemory().getBytes(UTF_8);
    }
    byte[] bytes = new byte[text.length()];
    file.seek(text.offset());
    file.readFully(bytes);
    return bytes;
  }
}
