// SPDX-License-Identifier: Apache-2.0
package io.quorate.snapshot;

import io.quorate.model.EntryId;
import io.quorate.model.GroupId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.spi.StoredSnapshot;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Names of the files in a snapshot directory. The store ignores files with other names.
 *
 * <pre>
 *   lock                              locked while the store is open
 *   g7-15-3-2048-1c9ab10f.snapshot    published snapshot: group, index, term, size, checksum
 *   g7-15-3-2048-1c9ab10f.part        received part of exactly this content
 *   g7-15-3-1.tmp                     snapshot that a state machine is writing, with a number
 *   g7.digests                        digests of the state, for the next start
 *   g7.removed                        empty; the group is being deleted
 * </pre>
 */
final class FileNames {
  private static final String CONTENT = "g\\d{1,19}-\\d{1,19}-\\d{1,19}-\\d{1,19}-[0-9a-f]{8}";
  private static final Pattern PUBLISHED = Pattern.compile(CONTENT + "\\.snapshot");
  private static final Pattern RECEIVED = Pattern.compile(CONTENT + "\\.part");
  private static final Pattern CREATED =
      Pattern.compile("g\\d{1,19}-\\d{1,19}-\\d{1,19}-\\d{1,19}\\.tmp");
  private static final Pattern REMOVED = Pattern.compile("g\\d{1,19}\\.removed");
  private static final Pattern DIGESTS = Pattern.compile("g\\d{1,19}\\.digests");

  private FileNames() {}

  static String removed(GroupId group) {
    return group + ".removed";
  }

  static boolean isRemoved(String name) {
    return REMOVED.matcher(name).matches();
  }

  static String digests(GroupId group) {
    return group + ".digests";
  }

  static boolean isDigests(String name) {
    return DIGESTS.matcher(name).matches();
  }

  static String published(SnapshotHeader header) {
    return content(header) + ".snapshot";
  }

  static String received(SnapshotHeader header) {
    return content(header) + ".part";
  }

  static String created(GroupId group, SnapshotMetadata metadata, long number) {
    return entry(group, metadata.lastIncluded()) + "-" + number + ".tmp";
  }

  /** Returns whether this is the name of a received part of the group's snapshots. */
  static boolean isReceived(GroupId group, String name) {
    return name.startsWith(group + "-") && isReceived(name);
  }

  /** Returns the index of the last entry in the snapshot of a received part. */
  static long receivedIndex(String name) {
    return Long.parseUnsignedLong(name.split("-", -1)[1]);
  }

  static boolean isPublished(String name) {
    return PUBLISHED.matcher(name).matches();
  }

  static boolean isReceived(String name) {
    return RECEIVED.matcher(name).matches();
  }

  /** Returns whether a file that outlasts a start tells something about a state. */
  static boolean hasContent(String name) {
    return isPublished(name) || isReceived(name) || isDigests(name);
  }

  static boolean isCreated(String name) {
    return CREATED.matcher(name).matches();
  }

  private static String content(SnapshotHeader header) {
    StoredSnapshot snapshot = header.snapshot();
    return String.format(
        Locale.ROOT,
        "%s-%d-%08x",
        entry(header.group(), snapshot.metadata().lastIncluded()),
        snapshot.size(),
        snapshot.checksum());
  }

  private static String entry(GroupId group, EntryId lastIncluded) {
    return group + "-" + lastIncluded.index() + "-" + lastIncluded.term();
  }
}
