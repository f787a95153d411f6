// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.disk;

import io.quorate.log.files.LogFiles;
import io.quorate.log.files.OpenLogFile;
import io.quorate.testing.simulation.disk.PendingFaults.Crash;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The files of a log as one process sees them. Requested faults happen here.
 *
 * <p>A crash happens in a sync. The sync decides which of the earlier changes survive, so this
 * covers crashes during these changes too.
 */
final class ProcessFiles implements LogFiles {
  private final SimulatedDisk disk;
  private final Directory directory;

  /** Requested faults happen. Opening and closing the log never fails. */
  private boolean isFaulty;

  private boolean isDead;

  ProcessFiles(SimulatedDisk disk, Directory directory) {
    this.disk = disk;
    this.directory = directory;
  }

  void setFaulty(boolean now) {
    isFaulty = now;
  }

  private PendingFaults faults() throws SimulatedCrash {
    if (isDead) {
      throw new SimulatedCrash();
    }
    return isFaulty ? disk.faults() : PendingFaults.NONE;
  }

  /** Syncs a file or the names, unless the process dies or the sync fails. */
  private void sync(Unsynced changes, @Nullable FileContent file) throws IOException {
    PendingFaults faults = faults();
    Crash crash = faults.operation();
    if (crash != null) {
      isDead = true;
      switch (crash.point()) {
        case BEFORE -> changes.undoAllBut(0);
        case TORN -> changes.undoAllBut(Math.max(0, crash.of(changes.unsynced())));
        case UNSYNCED -> {}
        case AFTER -> changes.sync();
      }
      throw disk.die(crash);
    }
    Double survives = faults.takeSyncFailure();
    if (survives != null) {
      if (file != null) {
        file.failToSync(PendingFaults.survivors(survives));
      }
      throw new PlannedSyncFailure();
    }
    if (file != null) {
      loseOrMisdirect(file, faults);
    }
    changes.sync();
  }

  /** Removes the written bytes if they do not reach their place. */
  private void loseOrMisdirect(FileContent file, PendingFaults faults) {
    Double elsewhere = faults.takeMisdirection();
    if (elsewhere != null) {
      byte[] written = file.unsyncedBytes();
      file.undoAllBut(0);
      disk.log().overwrite(elsewhere, written);
    } else if (faults.takeLoss()) {
      file.undoAllBut(0);
      disk.log().suspect();
    }
  }

  @Override
  public List<String> names() {
    return directory.names();
  }

  @Override
  public OpenLogFile create(String name) throws IOException {
    faults().takeDescriptor(name);
    FileContent file = new FileContent();
    directory.change(files -> files.put(name, file));
    return new OpenFile(file);
  }

  @Override
  public OpenLogFile open(String name) throws IOException {
    if (isFaulty) {
      disk.faults().takeDescriptor(name);
    }
    FileContent file = directory.find(name);
    if (file == null) {
      throw new NoSuchFileException(name);
    }
    return new OpenFile(file);
  }

  @Override
  public void rename(String from, String to) throws IOException {
    faults();
    directory.change(files -> {
      FileContent file = files.remove(from);
      if (file != null) {
        files.put(to, file);
      }
    });
  }

  @Override
  public void delete(String name) throws IOException {
    faults();
    directory.change(files -> files.remove(name));
  }

  @Override
  public void syncNames() throws IOException {
    sync(directory, null);
  }

  @Override
  public long usableBytes() throws IOException {
    return faults().isFull() ? FaultyLog.SEGMENT_BYTES : faults().capacity().usableBytes(directory);
  }

  @Override
  public long reservedBytes() {
    return 0;
  }

  @Override
  public long clockMillis() {
    return disk.observer.clockMillis();
  }

  @Override
  public String path(String name) {
    return "disk/" + name;
  }

  @Override
  public void close() {}

  private final class OpenFile implements OpenLogFile {
    private final FileContent content;

    OpenFile(FileContent content) {
      this.content = content;
    }

    @Override
    public long size() {
      return content.size();
    }

    @Override
    public void read(ByteBuffer target, long position) throws IOException {
      if (faults().takeReadFailure()) {
        throw new PlannedReadFailure();
      }
      content.read(target, position);
    }

    @Override
    public void write(ByteBuffer source, long position) throws IOException {
      faults();
      content.write(source, Math.toIntExact(position));
    }

    @Override
    public void sync() throws IOException {
      ProcessFiles.this.sync(content, content);
    }

    @Override
    public void close() {}
  }
}
