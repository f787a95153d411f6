// SPDX-License-Identifier: Apache-2.0
package io.quorate.snapshot;

import io.quorate.concurrent.BackgroundSync;
import io.quorate.model.EntryId;
import io.quorate.model.GroupId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.spi.StorageDirectory;
import io.quorate.spi.StoredSnapshot;
import io.quorate.spi.disk.PrivateFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The files of a snapshot store: published snapshots, and drafts that are still being written.
 *
 * <p>Only one thread at a time creates, renames or deletes files, but several threads can read and
 * write contents. After the directory is closed, no method changes its files, because another store
 * may then use it.
 */
final class SnapshotDirectory implements AutoCloseable {
  private static final Comparator<StoredSnapshot> NEWEST_FIRST =
      Comparator.<StoredSnapshot>comparingLong(one -> lastIncluded(one).index())
          .thenComparingLong(one -> lastIncluded(one).term())
          .thenComparingLong(StoredSnapshot::size)
          .thenComparingInt(StoredSnapshot::checksum)
          .reversed();

  /** Number of groups whose files one call of {@link #missingFile} looks for. */
  private static final int GROUPS_PER_LOOK = 64;

  private final Path path;
  private final FileOperations files;
  private final StorageDirectory lock;
  private final Map<GroupId, List<StoredSnapshot>> published = new ConcurrentHashMap<>();
  private final Set<Draft> drafts = ConcurrentHashMap.newKeySet();

  /** Names of the received parts, because the directory is too large to list it for each draft. */
  private final Set<String> parts = new HashSet<>();

  private final Set<FileChannel> readers = new HashSet<>();
  private volatile boolean closed;
  private long lastCreated;

  // Groups that missingFile looks at next, and the group whose file it has missed.
  private Iterator<GroupId> unchecked = Collections.emptyIterator();
  private @Nullable GroupId lacking;

  /** The readers that open their file again if it is closed, with these files. */
  private final Map<FileChannel, Path> chunkReaders = new HashMap<>();

  /** An open file of a snapshot that is not published yet. */
  record Draft(Path file, FileChannel channel) {}

  private SnapshotDirectory(Path path, FileOperations files, StorageDirectory lock) {
    this.path = path;
    this.files = files;
    this.lock = lock;
  }

  static SnapshotDirectory open(Path path, FileOperations files) throws IOException {
    DirectoryScan.requireUsable(path);
    StorageDirectory.create(path);
    StorageDirectory lock = StorageDirectory.lock(path);
    try {
      SnapshotDirectory directory = new SnapshotDirectory(path, files, lock);
      DirectoryScan.run(path, files).forEach(directory::put);
      DirectoryScan.named(path, FileNames::hasContent).forEach(PrivateFiles::restrict);
      DirectoryScan.named(path, FileNames::isReceived)
          .forEach(part -> directory.parts.add(String.valueOf(part.getFileName())));
      return directory;
    } catch (IOException | RuntimeException e) {
      try (lock) {
        throw e;
      }
    }
  }

  Path fileOf(SnapshotHeader header) {
    return path.resolve(FileNames.published(header));
  }

  private static EntryId lastIncluded(StoredSnapshot snapshot) {
    return snapshot.metadata().lastIncluded();
  }

  private void put(GroupId group, List<StoredSnapshot> snapshots) {
    published.put(group, snapshots.stream().sorted(NEWEST_FIRST).toList());
  }

  private void requireOpen() {
    if (closed) {
      throw new IllegalStateException("the snapshot store is closed");
    }
  }

  List<StoredSnapshot> list(GroupId group) {
    requireOpen();
    return published.getOrDefault(group, List.of());
  }

  /**
   * Creates the draft of a snapshot that a state machine of this server writes. First discards a
   * received part that is not newer, because the group has caught up without it and the draft may
   * need its space.
   */
  synchronized Draft create(GroupId group, SnapshotMetadata metadata) throws IOException {
    requireOpen();
    long index = metadata.lastIncluded().index();
    discardParts(
        name -> FileNames.isReceived(group, name) && FileNames.receivedIndex(name) <= index);
    return openDraft(FileNames.created(group, metadata, ++lastCreated));
  }

  /**
   * Opens the draft of a snapshot that a leader sends, or creates it. A group has only one such
   * draft, so this method closes and deletes the drafts of the group's other snapshots. If space is
   * short, it also deletes the parts of other groups that nobody writes. It deletes nothing for a
   * snapshot that would not fit anyway.
   */
  synchronized Draft receive(SnapshotHeader header) throws IOException {
    requireOpen();
    GroupId group = header.group();
    for (Draft draft : drafts) {
      if (FileNames.isReceived(group, String.valueOf(draft.file().getFileName()))) {
        release(draft);
      }
    }
    String name = FileNames.received(header);
    long bytes = header.fileBytes() - bytesOfParts(name::equals);
    long free = usableBytes();
    Predicate<String> obsolete = part -> !part.equals(name) && FileNames.isReceived(group, part);
    if (!fits(bytes, free + bytesOfParts(obsolete))) {
      obsolete = part -> !part.equals(name) && isIdle(part);
      if (!fits(bytes, free + bytesOfParts(obsolete))) {
        throw noSpace(bytes, free);
      }
    }
    discardParts(obsolete);
    parts.add(name);
    return openDraft(name);
  }

  /** Deletes the received parts that nobody writes, because the disk may be full. */
  synchronized void discardIdleParts() throws IOException {
    if (!closed) {
      discardParts(this::isIdle);
    }
  }

  private boolean isIdle(String part) {
    return drafts.stream().noneMatch(draft -> draft.file().endsWith(part));
  }

  private long bytesOfParts(Predicate<String> kind) throws IOException {
    long bytes = 0;
    for (String part : parts) {
      if (kind.test(part) && Files.exists(path.resolve(part))) {
        bytes += Files.size(path.resolve(part));
      }
    }
    return bytes;
  }

  /** Closes and deletes received parts. They may come back after a power failure. */
  private void discardParts(Predicate<String> kind) throws IOException {
    for (String part : parts.stream().filter(kind).toList()) {
      for (Draft draft : drafts) {
        if (draft.file().endsWith(part)) {
          release(draft);
        }
      }
      files.delete(path.resolve(part));
      parts.remove(part);
    }
  }

  /**
   * Refuses content that would take more than nine tenths of the free space. Otherwise a leader
   * could fill the disk, which would stop the server.
   */
  void requireSpace(long bytes) throws IOException {
    long free = usableBytes();
    if (!fits(bytes, free)) {
      throw noSpace(bytes, free);
    }
  }

  long usableBytes() throws IOException {
    return files.usableSpace(path);
  }

  private IOException noSpace(long bytes, long free) {
    return new IOException("a snapshot needs " + bytes + " more bytes, but " + path + " has only "
        + free + " free, and a tenth of them is reserved for the log");
  }

  private static boolean fits(long bytes, long free) {
    return bytes <= free / 10 * 9;
  }

  private Draft openDraft(String name) throws IOException {
    Path file = path.resolve(name);
    Draft draft = new Draft(file, files.openForWriting(file));
    drafts.add(draft);
    return draft;
  }

  boolean isOpen(Draft draft) {
    return drafts.contains(draft);
  }

  void requireOpen(Draft draft) throws IOException {
    if (!isOpen(draft)) {
      throw new IOException("the sink is closed (by its user, after a failure, by a newer sink,"
          + " or with its store)");
    }
  }

  /** Makes the names of all files durable. */
  void syncNames() throws IOException {
    files.syncDirectory(path);
  }

  /** Makes the content of a draft durable. */
  void sync(Draft draft) throws IOException {
    files.sync(draft.file(), draft.channel());
  }

  BackgroundSync newBackgroundSync() {
    return new BackgroundSync(files::inBackground);
  }

  /**
   * Publishes a draft by renaming its file. The content of the draft must be durable. It replaces a
   * published file of the same content, because that file may be damaged or gone.
   */
  synchronized void publish(Draft draft, SnapshotHeader header) throws IOException {
    requireOpen(draft);
    StoredSnapshot snapshot = header.snapshot();
    List<StoredSnapshot> before = list(header.group());
    String name = FileNames.published(header);
    Path file = path.resolve(name);
    if (before.contains(snapshot)) {
      closeChunkReaders(file); // Windows does not replace an open file.
      move(draft, file);
      release(draft);
      files.syncDirectory(path);
      return;
    }
    for (StoredSnapshot other : before) {
      if (FileNames.published(new SnapshotHeader(header.group(), other)).equals(name)) {
        throw new IOException(
            header + " already exists with other metadata: " + other + " instead of " + snapshot);
      }
    }
    move(draft, file);
    release(draft);
    try {
      files.syncDirectory(path);
    } catch (IOException e) {
      // The new name may or may not survive a crash. The caller learns that the snapshot was not
      // published, so the snapshot must not appear after a restart.
      try {
        files.delete(file);
      } catch (IOException alsoFailed) {
        e.addSuppressed(alsoFailed);
      }
      throw e;
    }
    List<StoredSnapshot> after = new ArrayList<>(before);
    after.add(snapshot);
    put(header.group(), after);
  }

  private void move(Draft draft, Path file) throws IOException {
    files.move(draft.file(), file);
    parts.remove(String.valueOf(draft.file().getFileName()));
  }

  /**
   * Closes and deletes a draft, if it is still open. The file may come back after a power failure,
   * which does no harm.
   */
  synchronized void remove(Draft draft) throws IOException {
    if (isOpen(draft)) {
      release(draft);
      files.delete(draft.file());
      parts.remove(String.valueOf(draft.file().getFileName()));
    }
  }

  /** Closes a draft and keeps its file. */
  synchronized void release(Draft draft) throws IOException {
    if (drafts.remove(draft)) {
      draft.channel().close();
    }
  }

  /**
   * Opens a published snapshot for reading. The caller closes the file with {@link #closeReader}.
   *
   * @throws NoSuchFileException if the snapshot does not exist
   */
  synchronized FileChannel openReader(SnapshotHeader header) throws IOException {
    Path file = fileOf(header);
    if (!list(header.group()).contains(header.snapshot())) {
      throw new NoSuchFileException(file.toString(), null, "no such snapshot");
    }
    FileChannel channel = DirectoryScan.open(file);
    readers.add(channel);
    return channel;
  }

  /** Like {@link #openReader}, but the channel is also closed when its file is replaced. */
  synchronized FileChannel openChunkReader(SnapshotHeader header) throws IOException {
    FileChannel channel = openReader(header);
    chunkReaders.put(channel, fileOf(header));
    return channel;
  }

  private void closeChunkReaders(Path file) throws IOException {
    for (FileChannel reader : List.copyOf(chunkReaders.keySet())) {
      if (file.equals(chunkReaders.get(reader))) {
        closeReader(reader);
      }
    }
  }

  synchronized void closeReader(FileChannel channel) throws IOException {
    chunkReaders.remove(channel);
    readers.remove(channel);
    channel.close();
  }

  /** Deletes a published snapshot, if it exists. */
  synchronized void delete(SnapshotHeader header) throws IOException {
    List<StoredSnapshot> after = new ArrayList<>(list(header.group()));
    if (after.remove(header.snapshot())) {
      files.delete(fileOf(header));
      put(header.group(), after);
      files.syncDirectory(path);
    }
  }

  /** Looks for the newest snapshots of the next groups. Only one thread at a time may call this. */
  Optional<String> missingFile() {
    Optional<String> file = lacking == null ? Optional.empty() : missingFileOf(lacking);
    int left = Math.min(GROUPS_PER_LOOK, published.size());
    while (file.isEmpty() && left-- > 0) {
      if (!unchecked.hasNext()) {
        unchecked = published.keySet().iterator();
      }
      lacking = unchecked.hasNext() ? unchecked.next() : null;
      file = lacking == null ? Optional.empty() : missingFileOf(lacking);
    }
    return file;
  }

  private Optional<String> missingFileOf(GroupId group) {
    List<StoredSnapshot> all = published.getOrDefault(group, List.of());
    if (all.isEmpty()) {
      return Optional.empty();
    }
    Path file = path.resolve(FileNames.published(new SnapshotHeader(group, all.get(0))));
    if (!Files.notExists(file)) {
      return Optional.empty();
    }
    // The store itself may be deleting the file. The lock waits for that.
    synchronized (this) {
      return all.equals(published.get(group)) ? Optional.of(file.toString()) : Optional.empty();
    }
  }

  DigestFile digestFile(GroupId group) {
    requireOpen();
    return new DigestFile(path.resolve(FileNames.digests(group)));
  }

  /** Notes durably that the snapshots of a group are worthless as soon as its log is gone. */
  synchronized void markRemoved(GroupId group) throws IOException {
    requireOpen();
    files.openForWriting(path.resolve(FileNames.removed(group))).close();
    files.syncDirectory(path);
  }

  /** Returns the groups that have both snapshots and the mark of {@link #markRemoved}. */
  List<GroupId> markedAsRemoved() {
    requireOpen();
    return published.keySet().stream()
        .filter(group -> Files.exists(path.resolve(FileNames.removed(group))))
        .toList();
  }

  /**
   * Deletes the received parts, the digests and the mark of a group whose snapshots have been
   * deleted.
   */
  synchronized void forget(GroupId group) throws IOException {
    published.remove(group, List.of());
    deleteNamed(name -> FileNames.isReceived(group, name)
        || name.equals(FileNames.digests(group))
        || name.equals(FileNames.removed(group)));
  }

  /** Deletes all marks, and the received parts and digests of the groups that have no log. */
  synchronized void deleteLeftovers(Set<GroupId> logs) throws IOException {
    Set<String> digests = logs.stream().map(FileNames::digests).collect(Collectors.toSet());
    deleteNamed(name -> FileNames.isRemoved(name)
        || (FileNames.isDigests(name) && !digests.contains(name))
        || (FileNames.isReceived(name)
            && logs.stream().noneMatch(group -> FileNames.isReceived(group, name))));
  }

  private void deleteNamed(Predicate<String> kind) throws IOException {
    requireOpen();
    List<Path> found = DirectoryScan.named(path, kind);
    for (Path file : found) {
      files.delete(file);
    }
    parts.removeIf(kind);
    if (!found.isEmpty()) {
      files.syncDirectory(path);
    }
  }

  @Override
  public synchronized void close() throws IOException {
    if (closed) {
      return;
    }
    closed = true;
    try (lock) {
      for (Draft draft : drafts) {
        release(draft);
      }
      for (FileChannel reader : readers) {
        reader.close();
      }
      readers.clear();
    }
  }
}
