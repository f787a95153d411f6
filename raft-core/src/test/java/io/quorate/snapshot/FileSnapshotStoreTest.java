// SPDX-License-Identifier: Apache-2.0
package io.quorate.snapshot;

import static io.quorate.snapshot.TestSnapshots.G;
import static io.quorate.snapshot.TestSnapshots.content;
import static io.quorate.snapshot.TestSnapshots.file;
import static io.quorate.snapshot.TestSnapshots.flip;
import static io.quorate.snapshot.TestSnapshots.metadata;
import static io.quorate.snapshot.TestSnapshots.names;
import static io.quorate.snapshot.TestSnapshots.publish;
import static io.quorate.snapshot.TestSnapshots.snapshot;
import static io.quorate.snapshot.TestSnapshots.writeOn;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.model.GroupId;
import io.quorate.spi.SnapshotSink;
import io.quorate.spi.StoredSnapshot;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FileSnapshotStoreTest {
  private static final GroupId OTHER = new GroupId(8);

  @TempDir
  Path temporary;

  @Test
  @DisplayName("creates its directory and the missing parents")
  void makesDirectories() throws IOException {
    Path deep = temporary.resolve("a/b/c");
    FileSnapshotStore.open(deep).close();
    assertThat(deep).isDirectory();
  }

  @Test
  @DisplayName(
      "deletes unfinished snapshots of its state machines, keeps received parts and unknown files")
  void tidiesUp() throws IOException {
    StoredSnapshot published;
    try (FileSnapshotStore store = FileSnapshotStore.open(temporary)) {
      published = publish(store, 3, 1000);
      store.create(G, metadata(4)).write(new byte[1000]);
      store.receive(G, snapshot(5, content(5, 1000))).close();
    }
    List<String> strange =
        List.of("g7-3-2-1000-00000000.snapshot.bak", "notes.txt", "x.part", "x.snapshot", "x.tmp");
    for (String name : strange) {
      Files.writeString(temporary.resolve(name), "not ours");
    }
    assertThat(names(temporary)).hasSize(3 + strange.size()).contains("g7-4-2-2.tmp");

    try (FileSnapshotStore store = FileSnapshotStore.open(temporary)) {
      assertThat(names(temporary))
          .hasSize(2 + strange.size())
          .containsAll(strange)
          .doesNotContain("g7-4-2-2.tmp");
      assertThat(store.list(G)).containsExactly(published);
    }
  }

  @Test
  @DisplayName("refuses a snapshot that is too large, and keeps the part of another snapshot")
  void refusesTooLargeSnapshots() throws IOException {
    FileOperations smallDisk = new NoSync() {
      @Override
      long usableSpace(Path directory) {
        return 100_000;
      }
    };
    try (FileSnapshotStore store = FileSnapshotStore.open(temporary, smallDisk, 1000)) {
      StoredSnapshot announced = snapshot(5, content(5, 80_000));
      try (SnapshotSink sink = store.receive(G, announced)) {
        writeOn(sink, content(5, 80_000), 2000);
      }
      for (long size : new long[] {95_000, 1L << 62}) {
        StoredSnapshot tooLarge = new StoredSnapshot(metadata(6), size, 1);
        assertThatThrownBy(() -> store.receive(G, tooLarge))
            .isInstanceOf(IOException.class)
            .hasMessageContaining("has only 100000 free");
      }
      try (SnapshotSink sink = store.receive(G, announced)) {
        assertThat(sink.position()).isEqualTo(2000);
      }
    }
  }

  /** Opens a store on a disk of 100,000 bytes. */
  private FileSnapshotStore openOnSmallDisk() throws IOException {
    FileOperations disk = new NoSync() {
      @Override
      long usableSpace(Path directory) throws IOException {
        long free = 100_000;
        for (String name : names(directory)) {
          free -= Files.size(directory.resolve(name));
        }
        return free;
      }

      @Override
      void sync(Path file, FileChannel channel) throws IOException {
        if (usableSpace(temporary) < 0) {
          throw new IOException("No space left on device");
        }
      }
    };
    return FileSnapshotStore.open(temporary, disk, 1000);
  }

  /** Receives most of a snapshot of 70,000 bytes, and leaves its sink open. */
  private static SnapshotSink receiveMost(FileSnapshotStore store, GroupId group, int index)
      throws IOException {
    byte[] content = content(index, 70_000);
    SnapshotSink sink = store.receive(group, snapshot(index, content));
    writeOn(sink, content, 60_000);
    return sink;
  }

  @Test
  @DisplayName("receives a snapshot that fits only in place of the part of another one")
  void replacesPartOnSmallDisk() throws IOException {
    try (FileSnapshotStore store = openOnSmallDisk()) {
      receiveMost(store, G, 5);
      SnapshotSink sink = receiveMost(store, G, 6);
      assertThat(names(temporary)).singleElement().asString().startsWith("g7-6-");

      assertThatThrownBy(() -> receiveMost(store, OTHER, 6)).hasMessageContaining("free");
      sink.close();
      receiveMost(store, OTHER, 6);
      assertThat(names(temporary)).singleElement().asString().startsWith("g8-6-");
    }
  }

  @Test
  @DisplayName("discards a part when the group's own snapshot reaches it, also after a restart")
  void discardsPassedParts() throws IOException {
    try (FileSnapshotStore store = FileSnapshotStore.open(temporary)) {
      receiveMost(store, G, 5);
      publish(store, 4, 10);
      assertThat(names(temporary)).anyMatch(FileNames::isReceived);
      publish(store, 5, 10);
      assertThat(names(temporary)).noneMatch(FileNames::isReceived);
      assertThat(openFiles(temporary)).as("the lock").isLessThanOrEqualTo(1);
      receiveMost(store, G, 9);
      receiveMost(store, OTHER, 9);
    }
    try (FileSnapshotStore store = FileSnapshotStore.open(temporary)) {
      publish(store, 10, 10);
      assertThat(names(temporary))
          .filteredOn(FileNames::isReceived)
          .singleElement()
          .asString()
          .startsWith("g8-");
    }
  }

  @Test
  @DisplayName("discards the parts that nobody writes if an own snapshot finds the disk full")
  void discardsPartsOnFullDisk() throws IOException {
    try (FileSnapshotStore store = openOnSmallDisk()) {
      receiveMost(store, OTHER, 5).close();
      assertThatThrownBy(() -> publish(store, 3, 50_000)).hasMessageContaining("No space");

      assertThat(publish(store, 3, 50_000).size()).isEqualTo(50_000);
    }
  }

  @Test
  @DisplayName("stops receiving a snapshot if the disk becomes full")
  void stopsWhenDiskFillsUp() throws IOException {
    AtomicLong free = new AtomicLong(100_000);
    FileOperations disk = new NoSync() {
      @Override
      long usableSpace(Path directory) {
        return free.get();
      }
    };
    byte[] content = content(5, 50_000);
    try (FileSnapshotStore store = FileSnapshotStore.open(temporary, disk, 1000)) {
      SnapshotSink sink = store.receive(G, snapshot(5, content));
      writeOn(sink, content, 1000);
      free.set(50_000);
      assertThatThrownBy(() -> writeOn(sink, content, 2000)).hasMessageContaining("50000 free");
    }
  }

  @ParameterizedTest(name = "received: {0}")
  @ValueSource(booleans = {false, true})
  @DisplayName("a sink writes on during a sync, and publishes nothing if that sync fails")
  void failsInBackground(boolean isReceived) throws IOException {
    CompletableFuture<Void> written = new CompletableFuture<>();
    Thread writer = Thread.currentThread();
    FileOperations failing = new FileOperations() {
      @Override
      void sync(Path file, FileChannel channel) throws IOException {
        if (!Thread.currentThread().equals(writer)) {
          written.join();
          throw new IOException("a write was lost");
        }
      }
    };
    byte[] content = content(5, 1500);
    try (FileSnapshotStore store = FileSnapshotStore.open(temporary, failing, 1000)) {
      SnapshotSink sink =
          isReceived ? store.receive(G, snapshot(5, content)) : store.create(G, metadata(5));
      writeOn(sink, content, 1000);
      writeOn(sink, content, 1500);
      written.complete(null);

      assertThatThrownBy(sink::publish).hasMessage("a write was lost");
      assertThat(store.list(G)).isEmpty();
      assertThat(store.receive(G, snapshot(5, content)).position()).isZero();
    }
  }

  @Test
  @DisplayName("a transfer does not resume behind bytes that were written during the last sync")
  void marksOnlySyncedBytes() throws IOException {
    List<Runnable> syncs = new ArrayList<>();
    FileOperations late = new NoSync() {
      @Override
      void inBackground(Runnable sync) {
        syncs.add(sync);
      }
    };
    byte[] content = content(5, 3000);
    try (FileSnapshotStore store = FileSnapshotStore.open(temporary, late, 1000)) {
      SnapshotSink sink = store.receive(G, snapshot(5, content));
      writeOn(sink, content, 1000);
      writeOn(sink, content, 1500);
      syncs.forEach(Runnable::run);

      assertThat(store.receive(G, snapshot(5, content)).position()).isEqualTo(1000);
    }
  }

  @Test
  @DisplayName("a snapshot with a wrong checksum causes no sync")
  void syncsNothingForWrongChecksums() throws IOException {
    AtomicLong syncs = new AtomicLong();
    FileOperations counting = new FileOperations() {
      @Override
      void sync(Path file, FileChannel channel) {
        syncs.incrementAndGet();
      }

      @Override
      void syncDirectory(Path directory) {
        syncs.incrementAndGet();
      }
    };
    try (FileSnapshotStore store = FileSnapshotStore.open(temporary, counting, 1000)) {
      long before = syncs.get();
      SnapshotSink sink = store.receive(G, new StoredSnapshot(metadata(6), 1, 666));
      sink.write(1);
      assertThatThrownBy(sink::publish).hasMessageContaining("checksum");
      assertThat(syncs.get()).isEqualTo(before);
    }
  }

  @ParameterizedTest(name = "received: {0}")
  @ValueSource(booleans = {false, true})
  @DisplayName("a sink syncs in steps, and when it is flushed")
  void syncsInSteps(boolean isReceived) throws IOException {
    List<Long> sizes = new ArrayList<>();
    FileOperations recording = new NoSync() {
      @Override
      void sync(Path file, FileChannel channel) throws IOException {
        sizes.add(channel.size() - SnapshotHeader.contentOffset(metadata(5)));
      }
    };
    byte[] content = content(5, 3000);
    try (FileSnapshotStore store = FileSnapshotStore.open(temporary, recording, 1000);
        SnapshotSink sink =
            isReceived ? store.receive(G, snapshot(5, content)) : store.create(G, metadata(5))) {
      for (int through = 100; through <= 2300; through += 100) {
        writeOn(sink, content, through);
      }
      sink.flush();
      sink.flush();
      writeOn(sink, content, 3000);

      assertThat(sink.publish()).isEqualTo(snapshot(5, content));
      assertThat(sizes).containsExactly(1000L, 2000L, 2300L, 3000L);
    }
  }

  @Test
  @DisplayName("only the owner can read a new directory")
  void createsPrivateDirectory() throws IOException {
    Path directory = temporary.resolve("parent/snapshots");
    FileSnapshotStore.open(directory).close();
    if (Files.getFileStore(directory).supportsFileAttributeView("posix")) {
      assertThat(Files.getPosixFilePermissions(directory))
          .isEqualTo(PosixFilePermissions.fromString("rwx------"));
    }
  }

  @Test
  @DisplayName("leaves no unnecessary files")
  void leavesNoUnnecessaryFiles() throws IOException {
    byte[] content = content(5, 1000);
    try (FileSnapshotStore store = FileSnapshotStore.open(temporary)) {
      store.create(G, metadata(4)).discard();
      store.create(G, metadata(4)).close();
      store.receive(G, snapshot(5, content)).close();
      store.receive(G, snapshot(6, content)).close();
      assertThat(names(temporary)).hasSize(1);
      store.receive(G, snapshot(6, content)).discard();
      SnapshotSink refused = store.receive(G, snapshot(7, content));
      assertThatThrownBy(refused::publish)
          .isInstanceOf(IOException.class)
          .hasMessageContaining("7/2")
          .hasMessageContaining("0 bytes instead of 1000");
      store.delete(G, publish(store, 8, 10));
      assertThat(names(temporary)).isEmpty();
    }
  }

  @Test
  @DisplayName("does not open with a damaged published file, and names the file (F7)")
  void refusesDamagedHeaders() throws IOException {
    Path file;
    try (FileSnapshotStore store = FileSnapshotStore.open(temporary)) {
      file = file(temporary, publish(store, 3, 1000));
    }
    byte[] sound = Files.readAllBytes(file);
    long header = SnapshotHeader.markOffset(metadata(3));
    for (int offset = 0; offset < header; offset++) {
      flip(file, offset);
      refusesToOpen(file, "restore it from a copy");
      Files.write(file, sound);
    }
    for (int length : new int[] {0, 10, 20, (int) header, sound.length - 1, sound.length + 1}) {
      Files.write(file, Arrays.copyOf(sound, length));
      refusesToOpen(file, "restore it from a copy");
    }
    Files.write(file, sound);
    FileSnapshotStore.open(temporary).close();
  }

  private void refusesToOpen(Path file, String advice) {
    assertThatThrownBy(() -> FileSnapshotStore.open(temporary))
        .isInstanceOf(IOException.class)
        .message()
        .containsIgnoringCase(file.toString())
        .containsIgnoringCase(advice);
  }

  @Test
  @DisplayName("refuses a file with the name of another snapshot (F8)")
  void refusesMisplacedFiles() throws IOException {
    Path file;
    try (FileSnapshotStore store = FileSnapshotStore.open(temporary)) {
      file = file(temporary, publish(store, 3, 1000));
    }
    Path elsewhere = Files.move(
        file, temporary.resolve(file.getFileName().toString().replace("g7-3-", "g8-3-")));
    refusesToOpen(elsewhere, file.getFileName().toString());
  }

  @Test
  @DisplayName("refuses a file of another format, and names the format")
  void refusesOtherFormats() throws IOException {
    Path file;
    try (FileSnapshotStore store = FileSnapshotStore.open(temporary)) {
      file = file(temporary, publish(store, 3, 1000));
    }
    byte[] bytes = Files.readAllBytes(file);
    bytes[11] = 9;
    Files.write(file, bytes);
    refusesToOpen(file, "format 9");
  }

  @Test
  @DisplayName("notices that a file was replaced while the store is open (F8)")
  void noticesReplacedFiles() throws IOException {
    try (FileSnapshotStore store = FileSnapshotStore.open(temporary)) {
      StoredSnapshot three = publish(store, 3, 1000);
      StoredSnapshot four = publish(store, 4, 1000);
      Files.copy(
          file(temporary, four), file(temporary, three), StandardCopyOption.REPLACE_EXISTING);
      assertThatThrownBy(() -> store.open(G, three)).isInstanceOf(IOException.class);
      assertThatThrownBy(() -> store.read(G, three, 0, 10)).isInstanceOf(IOException.class);
    }
  }

  @Test
  @DisplayName("continues a received snapshot from the last sync (S7)")
  void continuesFromTheLastSync() throws IOException {
    byte[] content = content(5, 5000);
    StoredSnapshot announced = snapshot(5, content);
    try (FileSnapshotStore store = FileSnapshotStore.open(temporary, new NoSync(), 1000)) {
      writeOn(store.receive(G, announced), content, 1500);
      // The sink stays open, so the content after the last sync, at 1500, can be lost as in a
      // crash.
    }
    Path part = temporary.resolve(names(temporary).get(0));
    byte[] junk = Arrays.copyOf(Files.readAllBytes(part), 9000);
    Files.write(part, junk);

    try (FileSnapshotStore store = FileSnapshotStore.open(temporary)) {
      SnapshotSink sink = store.receive(G, announced);
      assertThat(sink.position()).isEqualTo(1500);
      writeOn(sink, content, 5000);
      assertThat(sink.publish()).isEqualTo(announced);
    }
    try (FileSnapshotStore store = FileSnapshotStore.open(temporary)) {
      assertThat(store.read(G, announced, 0, 5001)).isEqualTo(content);
    }
  }

  @Test
  @DisplayName("starts again if the header or the mark of a received file is damaged (S7)")
  void startsAgain() throws IOException {
    byte[] content = content(5, 5000);
    StoredSnapshot announced = snapshot(5, content);
    long mark = SnapshotHeader.markOffset(metadata(5));
    for (long offset : new long[] {0, 9, 30, mark - 1, mark + 7, mark + 11}) {
      try (FileSnapshotStore store = FileSnapshotStore.open(temporary)) {
        try (SnapshotSink sink = store.receive(G, announced)) {
          writeOn(sink, content, 2000);
        }
        flip(temporary.resolve(names(temporary).get(0)), offset);
        SnapshotSink sink = store.receive(G, announced);
        assertThat(sink.position()).isZero();
        sink.discard();
      }
    }
  }

  @Test
  @DisplayName("an interrupted reader does not disturb other readers of the same snapshot")
  void survivesInterrupts() throws IOException {
    try (FileSnapshotStore store = FileSnapshotStore.open(temporary)) {
      StoredSnapshot snapshot = publish(store, 3, 1000);
      assertThat(store.read(G, snapshot, 0, 1000)).isEqualTo(content(3, 1000));
      Thread.currentThread().interrupt();
      assertThatThrownBy(() -> store.read(G, snapshot, 0, 1000))
          .isInstanceOf(ClosedByInterruptException.class);
      assertThat(Thread.interrupted()).isTrue();
      assertThat(store.read(G, snapshot, 0, 1000)).isEqualTo(content(3, 1000));
    }
  }

  @Test
  @DisplayName("limits the number of open files")
  void boundsOpenFiles() throws IOException {
    try (FileSnapshotStore store = FileSnapshotStore.open(temporary)) {
      for (int round = 0; round < 2; round++) {
        for (int index = 1; index <= 40; index++) {
          StoredSnapshot snapshot = publish(store, index, 100);
          assertThat(store.read(G, snapshot, 50, 100))
              .isEqualTo(Arrays.copyOfRange(content(index, 100), 50, 100));
        }
      }
      assertThat(openFiles(temporary)).isLessThan(20);
    }
    assertThat(openFiles(temporary)).isZero();
  }

  /**
   * Returns how many files of a directory this process has open, or 0 if the system does not report
   * it.
   */
  private static long openFiles(Path directory) throws IOException {
    Path descriptors = Path.of("/proc/self/fd");
    if (!Files.isDirectory(descriptors)) {
      return 0;
    }
    long open = 0;
    try (Stream<Path> all = Files.list(descriptors)) {
      for (Path descriptor : all.toList()) {
        if (Files.isSymbolicLink(descriptor)
            && Files.readSymbolicLink(descriptor).startsWith(directory.toRealPath())) {
          open++;
        }
      }
    }
    return open;
  }
}
