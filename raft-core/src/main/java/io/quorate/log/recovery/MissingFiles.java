// SPDX-License-Identifier: Apache-2.0
package io.quorate.log.recovery;

import io.quorate.log.files.AcknowledgedMark;
import io.quorate.log.files.FreeFiles;
import io.quorate.log.files.LogFiles;
import io.quorate.log.files.SegmentName;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Compares the files of the log with its directory. Writes to an open file succeed after somebody
 * has deleted it, but no later process finds them.
 */
public final class MissingFiles {
  private final LogFiles files;
  private final AcknowledgedMark mark;
  private final SegmentList inUse;
  private final List<FreeFiles> free;

  /** The directory contains the open mark, so it is the one that the log has opened. */
  private boolean isInPlace = true;

  private List<SegmentName> segments = List.of();

  /**
   * Identities of the segments to which this process may have written since the last look, and of
   * those that were replaced meanwhile. A copy of an older segment is as good as the original.
   */
  private final Map<SegmentName, Object> written = new HashMap<>();

  private @Nullable SegmentName newest;

  public MissingFiles(
      LogFiles files, AcknowledgedMark mark, SegmentList inUse, List<FreeFiles> free) {
    this.files = files;
    this.mark = mark;
    this.inUse = inUse;
    this.free = free;
  }

  /** Notes the segment that gets the writes from now on. */
  public void onOpened(SegmentName segment) throws IOException {
    newest = segment;
    written.keySet().retainAll(Set.copyOf(inUse.all()));
    try {
      Object identity = files.identity(segment.toString());
      if (identity != null) {
        written.put(segment, identity);
      }
    } catch (NoSuchFileException _) {
      // The next look reports that the name is missing.
    }
  }

  /** Looks at the directory. Returns the path of a missing file. */
  public Optional<String> find() {
    try {
      Set<String> names = new HashSet<>(files.names());
      isInPlace = names.contains(AcknowledgedMark.FILE) && mark.isIn(files);
      if (isInPlace) {
        free.forEach(each -> each.keepOnly(names));
        List<SegmentName> missing = new ArrayList<>();
        for (SegmentName segment : inUse.all()) {
          if (!names.contains(segment.toString()) || isReplaced(segment)) {
            missing.add(segment);
          } else if (!segment.equals(newest)) {
            written.remove(segment);
          }
        }
        segments = missing;
      }
    } catch (NoSuchFileException | NotDirectoryException _) {
      isInPlace = false;
    } catch (IOException | UncheckedIOException _) {
      // A lack of file descriptors, for example, says nothing about the files.
    }
    return isInPlace
        ? segments.stream().findFirst().map(segment -> files.path(segment.toString()))
        : Optional.of(files.path(AcknowledgedMark.FILE));
  }

  private boolean isReplaced(SegmentName segment) throws IOException {
    Object identity = written.get(segment);
    return identity != null && !identity.equals(files.identity(segment.toString()));
  }

  /** Returns whether the directory was still that of this log at the last look. */
  public boolean isInPlace() {
    return isInPlace;
  }

  /** Returns whether a segment was missing at the last look. */
  public boolean isAny() {
    return !segments.isEmpty();
  }

  /** Returns whether this segment was missing at the last look. */
  public boolean contains(long number) {
    return segments.stream().anyMatch(segment -> segment.number() == number);
  }
}
