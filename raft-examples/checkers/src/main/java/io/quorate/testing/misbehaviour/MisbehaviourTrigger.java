// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.misbehaviour;

import static java.util.Objects.requireNonNull;

import io.quorate.RaftNode;
import java.io.Closeable;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Makes the application of one server misbehave. All code of the application calls {@link #pass}.
 * The call does nothing until the trigger is set for this code. Then it performs the act, once.
 */
final class MisbehaviourTrigger {
  private static final Closeable NO_STREAM = () -> {};

  private record Planned(
      UserCode code,
      Misbehaviour misbehaviour,
      AtomicBoolean begun,
      CountDownLatch started,
      CountDownLatch ended,
      List<byte[]> memory) {}

  private volatile @Nullable Planned planned;
  private volatile @Nullable RaftNode<String, Integer> node;

  /** The last exception that the application has thrown. */
  private volatile @Nullable Throwable thrown;

  /** Sets the node that acts can call. */
  void attach(RaftNode<String, Integer> attached) {
    node = attached;
  }

  void set(UserCode code, Misbehaviour misbehaviour) {
    planned = new Planned(
        code,
        misbehaviour,
        new AtomicBoolean(),
        new CountDownLatch(1),
        new CountDownLatch(1),
        new ArrayList<>());
  }

  /**
   * Ends an act that hangs, and frees the memory that an act uses up. Nothing misbehaves from now
   * on.
   */
  void remove() {
    Planned old = planned;
    planned = null;
    if (old != null) {
      old.ended.countDown();
    }
  }

  /** Returns whether the application has misbehaved since the trigger was set. */
  boolean hasSprung() {
    Planned now = planned;
    return now != null && now.started.getCount() == 0;
  }

  /** Returns whether the application has thrown anything. */
  boolean hasThrown() {
    return thrown != null;
  }

  /** Returns whether this is what the application has thrown, or contains it. */
  @SuppressWarnings("ReferenceEquality")
  boolean hasThrown(@Nullable Throwable failure) {
    return failure != null && (failure == thrown || failure.getCause() == thrown);
  }

  void pass(UserCode code) {
    pass(code, NO_STREAM);
  }

  void pass(UserCode code, Closeable stream) {
    Planned now = planned;
    if (now != null && now.code == code && now.begun.compareAndSet(false, true)) {
      now.started.countDown();
      try {
        now.misbehaviour.perform(scene(now, stream));
      } catch (Throwable e) {
        thrown = e;
        throw MisbehaviourTrigger.<RuntimeException>undeclared(e);
      }
    }
  }

  private Misbehaviour.Scene scene(Planned now, Closeable stream) {
    return new Misbehaviour.Scene() {
      @Override
      public RaftNode<String, Integer> node() {
        return requireNonNull(node);
      }

      @Override
      public Closeable stream() {
        return stream;
      }

      @Override
      public List<byte[]> memory() {
        return now.memory;
      }

      @Override
      public void awaitEnd() throws InterruptedException {
        now.ended.await();
      }
    };
  }

  /** Throws an exception that the caller does not declare. */
  @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
  private static <E extends Throwable> E undeclared(Throwable failure) throws E {
    throw (E) failure;
  }
}
