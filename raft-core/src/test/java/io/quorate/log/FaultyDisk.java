// SPDX-License-Identifier: Apache-2.0
package io.quorate.log;

import io.quorate.log.files.LogFiles;
import io.quorate.log.files.OpenLogFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * A directory in memory whose process, power or disk fails on request. The same seed gives the same
 * failures.
 */
final class FaultyDisk {
  private final SplittableRandom random;
  private final Map<String, FaultyContent> files = new TreeMap<>();
  private final Map<String, FaultyContent> durableFiles = new TreeMap<>();

  /** Changes of names since the last sync. A power failure keeps only some of them. */
  private final List<Consumer<Map<String, FaultyContent>>> unsyncedNames = new ArrayList<>();

  /** The disk for the current process. Earlier processes are dead. */
  private Mount mount = new Mount();

  private int operationsUntilCrash = Integer.MAX_VALUE;
  private int syncsUntilFailure = Integer.MAX_VALUE;
  private long freeBytes = Long.MAX_VALUE;
  private long checksUntilFilled = Long.MAX_VALUE;
  private long totalBytes = Long.MAX_VALUE;
  private long reservedBytes;
  private long readBytes;
  private long reads;
  private Hook beforeSync = () -> {};
  private BooleanSupplier lacksDescriptor = () -> false;

  FaultyDisk(SplittableRandom random) {
    this.random = random;
  }

  /** Returns a disk with copies of these files, whose names are durable. */
  static FaultyDisk with(Map<String, FaultyContent> image, SplittableRandom random) {
    FaultyDisk disk = new FaultyDisk(random);
    image.forEach((name, content) -> disk.files.put(name, content.copy()));
    disk.durableFiles.putAll(disk.files);
    return disk;
  }

  /** Code of a test that runs in an operation. */
  interface Hook {
    void run() throws InterruptedException;
  }

  /** Thrown by each operation of a process that has crashed. */
  static final class Crash extends RuntimeException {
    private static final long serialVersionUID = 1;

    Crash() {
      super("the process has crashed", null, false, false);
    }
  }

  /** Returns the files for the next process. All faults that were planned are cancelled. */
  LogFiles start() {
    operationsUntilCrash = Integer.MAX_VALUE;
    syncsUntilFailure = Integer.MAX_VALUE;
    freeBytes = Long.MAX_VALUE;
    mount = new Mount();
    return mount;
  }

  /** Lets the process crash in the middle of an operation. */
  void crashAfter(int operations) {
    operationsUntilCrash = operations;
  }

  /** Decides for each opening of a file or of the directory whether it finds no descriptor. */
  void lackDescriptors(BooleanSupplier isLacking) {
    lacksDescriptor = isLacking;
  }

  private void takeDescriptor(String name) throws IOException {
    if (lacksDescriptor.getAsBoolean()) {
      throw new FileSystemException(name, null, "Too many open files");
    }
  }

  /** Lets a sync fail. */
  void failSyncAfter(int syncs) {
    syncsUntilFailure = syncs;
  }

  /** Runs code before the next sync of a file, for example to let it hang. */
  void onNextSync(Hook hook) {
    beforeSync = hook;
  }

  /** Limits the number of bytes by which all files together can grow. */
  void limitFreeBytes(long bytes) {
    freeBytes = bytes;
  }

  /** Lets another program take all space just after the log has asked for it this often. */
  void fillAfterChecks(int checks) {
    checksUntilFilled = checks;
  }

  /** Limits the size of all files together, also for later processes. */
  void limitTotalBytes(long bytes) {
    totalBytes = bytes;
  }

  /** Sets the space that the server needs for its next snapshot. */
  void reserve(long bytes) {
    reservedBytes = bytes;
  }

  long reads() {
    return reads;
  }

  /** Returns the number of bytes that all processes have read. */
  long readBytes() {
    return readBytes;
  }

  long usedBytes() {
    return files.values().stream().mapToLong(file -> file.bytes().length).sum();
  }

  private long freeBytes() {
    return Math.min(freeBytes, totalBytes - usedBytes());
  }

  /** Stops the process and the system. Some changes since the last sync are lost. */
  void losePower() {
    mount = new Mount();
    for (Consumer<Map<String, FaultyContent>> change : unsyncedNames) {
      if (random.nextBoolean()) {
        change.accept(durableFiles);
      }
    }
    unsyncedNames.clear();
    files.clear();
    files.putAll(durableFiles);
    files.values().forEach(content -> content.losePower(random));
  }

  Map<String, FaultyContent> files() {
    return files;
  }

  /** Returns the content of an existing file. */
  FaultyContent file(String name) {
    FaultyContent content = files.get(name);
    if (content == null) {
      throw new IllegalArgumentException("there is no file " + name);
    }
    return content;
  }

  private void changeNames(Consumer<Map<String, FaultyContent>> change) {
    change.accept(files);
    unsyncedNames.add(change);
  }

  private static void rename(Map<String, FaultyContent> names, String from, String to) {
    FaultyContent content = names.remove(from);
    if (content != null) {
      names.put(to, content);
    }
  }

  /** The disk as one process sees it. */
  private final class Mount implements LogFiles {
    /** Returns whether the process crashes in this operation. */
    private boolean crashes() {
      if (mount != this || operationsUntilCrash < 0) {
        throw new Crash();
      }
      return operationsUntilCrash-- == 0;
    }

    private void run(Runnable operation) {
      boolean crashes = crashes();
      if (!crashes || random.nextBoolean()) {
        operation.run();
      }
      if (crashes) {
        throw new Crash();
      }
    }

    @Override
    public List<String> names() {
      run(() -> {});
      return List.copyOf(files.keySet());
    }

    @Override
    public OpenLogFile create(String name) throws IOException {
      takeDescriptor(name);
      FaultyContent content = new FaultyContent();
      run(() -> changeNames(names -> names.put(name, content)));
      takeDescriptor(name); // A real file is opened twice.
      return new OpenFile(this, content);
    }

    @Override
    public OpenLogFile open(String name) throws IOException {
      takeDescriptor(name);
      run(() -> {});
      FaultyContent content = files.get(name);
      if (content == null) {
        throw new NoSuchFileException(name);
      }
      return new OpenFile(this, content);
    }

    @Override
    public void rename(String from, String to) {
      run(() -> changeNames(names -> FaultyDisk.rename(names, from, to)));
    }

    @Override
    public void delete(String name) {
      run(() -> changeNames(names -> names.remove(name)));
    }

    @Override
    public void syncNames() throws IOException {
      takeDescriptor("");
      requireSync();
      run(() -> {
        unsyncedNames.forEach(change -> change.accept(durableFiles));
        unsyncedNames.clear();
      });
    }

    private void requireSync() throws IOException {
      if (syncsUntilFailure-- == 0) {
        throw new IOException("the sync failed");
      }
    }

    @Override
    public long usableBytes() {
      long answer = freeBytes();
      if (--checksUntilFilled == 0) {
        freeBytes = 0;
      }
      return answer;
    }

    @Override
    public long reservedBytes() {
      return reservedBytes;
    }

    @Override
    public String path(String name) {
      return "disk/" + name;
    }

    @Override
    public void close() {}
  }

  private final class OpenFile implements OpenLogFile {
    private final Mount owner;
    private final FaultyContent content;

    OpenFile(Mount owner, FaultyContent content) {
      this.owner = owner;
      this.content = content;
    }

    @Override
    public long size() {
      return content.bytes().length;
    }

    @Override
    public void read(ByteBuffer target, long position) {
      owner.run(() -> {});
      byte[] bytes = content.bytes();
      if (position < bytes.length) {
        int count = (int) Math.min(target.remaining(), bytes.length - position);
        target.put(bytes, (int) position, count);
        readBytes += count;
        reads++;
      }
    }

    @Override
    public void write(ByteBuffer source, long position) throws IOException {
      byte[] bytes = new byte[source.remaining()];
      source.get(bytes);
      long growth = Math.max(0, position + bytes.length - size());
      if (growth > freeBytes()) {
        content.write(bytes, part(position, bytes.length - (int) growth), (int) position);
        throw new IOException("no space left on the disk");
      }
      if (owner.crashes()) {
        content.write(bytes, part(position, bytes.length), (int) position);
        throw new Crash();
      }
      freeBytes -= growth;
      content.write(bytes, bytes.length, (int) position);
    }

    /** Returns how many bytes an interrupted write leaves: it writes whole sectors. */
    private int part(long position, int count) {
      long end = position + random.nextInt(count + 1);
      return (int) Math.max(0, (end & -FaultyContent.SECTOR_BYTES) - position);
    }

    @Override
    public void sync() throws IOException {
      Hook hook = beforeSync;
      beforeSync = () -> {};
      try {
        hook.run();
      } catch (InterruptedException e) {
        throw new IOException(e);
      }
      try {
        owner.requireSync();
      } catch (IOException e) {
        content.failToSync(random);
        throw e;
      }
      owner.run(content::sync);
    }

    @Override
    public void close() {}
  }
}
