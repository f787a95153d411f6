// SPDX-License-Identifier: Apache-2.0
package io.quorate.log.index;

import io.quorate.log.files.LogFiles;
import io.quorate.log.files.OpenLogFile;
import io.quorate.log.files.SegmentName;
import io.quorate.log.index.Extents.Extent;
import io.quorate.log.index.SegmentExtents.View;
import io.quorate.model.GroupId;
import io.quorate.text.FileDescriptors;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The segment that one call is reading for a group, and its index file. They stay open from run to
 * run, because opening them costs more than reading a short run.
 */
final class OpenSegment implements AutoCloseable {
  private final LogFiles files;
  private final LogIndex index;
  private final IndexFiles indexFiles;
  private final GroupId group;
  private @Nullable SegmentName name;
  private @Nullable OpenLogFile file;
  private @Nullable OpenLogFile indexFile;
  private @Nullable Extents extents;

  /** The last look-up has found no extents, and not for a lack of descriptors. */
  private boolean isIndexUnusable;

  OpenSegment(LogFiles files, LogIndex index, IndexFiles indexFiles, GroupId group) {
    this.files = files;
    this.index = index;
    this.indexFiles = indexFiles;
    this.group = group;
  }

  OpenLogFile moveTo(SegmentName segment) throws IOException {
    if (file == null || !segment.equals(name)) {
      close();
      file = files.open(segment.toString());
      name = segment;
    }
    return file;
  }

  /** See {@link Extents#around}. The list is also empty if the segment has no usable index. */
  List<Extent> around(SegmentName segment, long anchor, long entry) throws IOException {
    moveTo(segment);
    try {
      if (extents == null) {
        closeIndex();
        extents = extentsOf(segment, anchor);
      }
      List<Extent> found = extents == null ? List.of() : extents.around(anchor, entry);
      isIndexUnusable = found.isEmpty();
      return found;
    } catch (IOException e) {
      isIndexUnusable = !FileDescriptors.isLack(e);
      return List.of();
    }
  }

  /**
   * Builds the index file again if {@link #around} could not use it. A usable file stays, because a
   * scan would lose the extents behind a damaged record.
   */
  void rebuildIndex(SegmentName segment) throws IOException {
    if (isIndexUnusable) {
      closeIndex();
      indexFiles.rebuild(segment, moveTo(segment), index.budget());
    }
  }

  private @Nullable Extents extentsOf(SegmentName segment, long anchor) throws IOException {
    SegmentExtents inMemory = index.extentsOf(segment.number());
    if (inMemory == null) {
      inMemory = indexFiles.unwritten(segment);
    }
    View unstored = inMemory == null ? null : inMemory.of(group);
    if (unstored != null && anchor >= unstored.storedEnd()) {
      return unstored.rest();
    }
    indexFile = indexFiles.open(segment);
    return indexFile == null ? null : new ExtentFile(indexFile, segment.life(), group, unstored);
  }

  private void closeIndex() throws IOException {
    OpenLogFile last = indexFile;
    indexFile = null;
    extents = null;
    if (last != null) {
      last.close();
    }
  }

  @Override
  public void close() throws IOException {
    OpenLogFile last = file;
    file = null;
    try (last) {
      closeIndex();
    }
  }
}
