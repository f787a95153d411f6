// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.disk;

import java.nio.file.FileSystemException;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Faults that were requested and have not happened yet. */
final class PendingFaults {
  /** Faults of a disk that works. */
  static final PendingFaults NONE = new PendingFaults(kind -> {});

  /**
   * A crash within a storage operation.
   *
   * @param survives part of the unsynced bytes that survives, from 0 to 1
   * @param crashed called when the process has died
   */
  record Crash(CrashPoint point, double survives, Runnable crashed) {
    /** Returns how many of these parts of a change reach the disk. */
    int of(int parts) {
      int some = (int) Math.round(survives * parts);
      return point == CrashPoint.TORN ? Math.min(some, parts - 1) : some;
    }

    /** Returns whether a change without parts, such as a rename, survives. */
    boolean survivesWhole() {
      return survives >= 0.5;
    }
  }

  /** Decides for one change after the other whether it survives. Equal parts decide equally. */
  static BooleanSupplier survivors(double part) {
    SplittableRandom random = new SplittableRandom(Double.doubleToLongBits(part));
    return () -> random.nextDouble() < part;
  }

  private final Consumer<String> happened;
  private final Capacity capacity = new Capacity();
  private @Nullable Crash crash;
  private int operationsLeft;
  private int readsToFail;
  private boolean full;
  private boolean lacksDescriptors;
  private @Nullable Double syncFailure;
  private @Nullable Double misdirection;
  private boolean losesWrite;

  /**
   * Creates an object without faults.
   *
   * @param happened called with the kind of each fault that happens
   */
  PendingFaults(Consumer<String> happened) {
    this.happened = happened;
  }

  void crashAt(int operation, Crash requested) {
    operationsLeft = operation;
    crash = requested;
  }

  void forget() {
    crash = null;
    readsToFail = 0;
    full = false;
    lacksDescriptors = false;
    capacity.set(Long.MAX_VALUE);
    syncFailure = null;
    misdirection = null;
    losesWrite = false;
  }

  void forgetCrash() {
    crash = null;
  }

  /** Counts a storage operation. Returns the crash that happens within it, or null. */
  @Nullable
  Crash operation() {
    if (crash == null || --operationsLeft > 0) {
      return null;
    }
    Crash due = crash;
    crash = null;
    return due;
  }

  void full(boolean now) {
    full = now;
  }

  boolean isFull() {
    return full;
  }

  void lackDescriptors() {
    lacksDescriptors = true;
  }

  /** Fails as the opening of a file does while descriptors are lacking. */
  void takeDescriptor(String file) throws FileSystemException {
    if (lacksDescriptors) {
      throw new FileSystemException(file, null, "Too many open files");
    }
  }

  Capacity capacity() {
    return capacity;
  }

  void failReads(int reads) {
    readsToFail = reads;
  }

  boolean takeReadFailure() {
    if (readsToFail == 0) {
      return false;
    }
    readsToFail--;
    happened.accept("fail-reads");
    return true;
  }

  void failSync(double survives) {
    syncFailure = survives;
  }

  @Nullable
  Double takeSyncFailure() {
    Double survives = syncFailure;
    syncFailure = null;
    if (survives != null) {
      happened.accept("fail-sync");
    }
    return survives;
  }

  void misdirect(double where) {
    misdirection = where;
  }

  @Nullable
  Double takeMisdirection() {
    Double where = misdirection;
    misdirection = null;
    if (where != null) {
      happened.accept("misdirect");
    }
    return where;
  }

  void loseWrite() {
    losesWrite = true;
  }

  boolean takeLoss() {
    boolean loses = losesWrite;
    losesWrite = false;
    if (loses) {
      happened.accept("lose-write");
    }
    return loses;
  }
}
