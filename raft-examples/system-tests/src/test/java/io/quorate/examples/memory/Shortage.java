// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.memory;

import java.lang.StackWalker.StackFrame;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * One lack of memory. It begins at the first allocation of Quorate whose place has not been tried
 * yet, and lasts for some allocations of that thread.
 */
final class Shortage {
  /** Number of Quorate's frames that tell two places apart. */
  private static final int DEPTH = Integer.getInteger("memory.depth", 1);

  private static final StackWalker STACK = StackWalker.getInstance();

  /**
   * Has a value while the thread is in this class, which allocates too. The value is of no other
   * class, because to load that class would allocate before the value is set.
   */
  private static final ThreadLocal<Shortage> IS_INSIDE = new ThreadLocal<>();

  private final Set<List<String>> tried;

  // Guarded by this.
  private int failuresLeft;
  private Thread victim;
  private List<String> place = List.of();

  Shortage(Set<List<String>> tried, int failures) {
    this.tried = tried;
    this.failuresLeft = failures;
  }

  /** Lets the memory run out from now on, on one of these threads. */
  void threaten(Predicate<Thread> threads) {
    AllocationHook.listener = () -> {
      if (IS_INSIDE.get() == null) {
        IS_INSIDE.set(this);
        try {
          if (threads.test(Thread.currentThread()) && fails()) {
            throw new OutOfMemoryError("on purpose");
          }
        } finally {
          IS_INSIDE.set(null);
        }
      }
    };
  }

  synchronized void end() {
    failuresLeft = 0;
    AllocationHook.listener = null;
  }

  /** Returns the frames of the first allocation that has failed, or none. */
  synchronized List<String> place() {
    return place;
  }

  private synchronized boolean isThreatened() {
    return failuresLeft > 0 && (victim == null || victim.equals(Thread.currentThread()));
  }

  private boolean fails() {
    List<String> here = isThreatened() ? STACK.walk(Shortage::placeOf) : List.of();
    synchronized (this) {
      if (here.isEmpty()
          || !isThreatened()
          || (victim == null && tried.contains(here))
          || isInitializingClass()) {
        return false;
      }
      if (victim == null) {
        victim = Thread.currentThread();
        place = here;
        tried.add(here);
      }
      failuresLeft--;
      return true;
    }
  }

  /** The JVM never repeats an initialization that has failed. */
  private static boolean isInitializingClass() {
    return STACK.walk(frames -> frames.anyMatch(frame -> frame.getMethodName().equals("<clinit>")));
  }

  /** Returns the place of an allocation, or no frames if it is not made for Quorate. */
  private static List<String> placeOf(Stream<StackFrame> stack) {
    Iterator<StackFrame> frames = stack
        .dropWhile(frame -> frame.getClassName().equals(Shortage.class.getName()))
        .skip(1) // the hook
        .iterator();
    List<String> place = new ArrayList<>();
    String utility = "";
    while (place.size() < DEPTH && frames.hasNext()) {
      StackFrame frame = frames.next();
      if (AllocationAgent.isQuorate(frame.getClassName())) {
        place.add(utility + frame + "@" + frame.getByteCodeIndex());
        utility = "";
      } else if (AllocationAgent.isUtility(frame.getClassName())) {
        utility = frame.getClassName() + " in ";
      } else {
        break;
      }
    }
    return place;
  }
}
