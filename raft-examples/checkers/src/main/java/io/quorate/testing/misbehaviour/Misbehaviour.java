// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.misbehaviour;

import io.quorate.RaftNode;
import io.quorate.concurrent.Waits;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

/** A way to misbehave. */
@SuppressWarnings("ImmutableEnumChecker") // A deed is a lambda without state.
enum Misbehaviour {
  RUNTIME_EXCEPTION("throws a RuntimeException", scene -> {
    throw new IllegalStateException("misbehaved");
  }),
  UNPRINTABLE("throws an exception whose getMessage() throws", scene -> {
    throw new Unprintable(new IllegalStateException("no message"));
  }),
  UNPRINTABLE_TWICE("throws an exception whose getMessage() throws such an exception", scene -> {
    throw new Unprintable(new Unprintable(new IllegalStateException("no message")));
  }),
  CHECKED_EXCEPTION("throws an undeclared checked exception", scene -> {
    throw new ReflectiveOperationException("misbehaved");
  }),
  IO_EXCEPTION("throws an IOException", scene -> {
    throw new IOException("misbehaved");
  }),
  UNCHECKED_IO_EXCEPTION("throws an UncheckedIOException", scene -> {
    throw new UncheckedIOException(new IOException("misbehaved"));
  }),
  ERROR("throws an Error", scene -> {
    throw new NoClassDefFoundError("misbehaved");
  }),
  STACK_OVERFLOW("calls itself without end", scene -> recurse(1)),
  EXHAUST_MEMORY("uses up all memory", scene -> exhaust(scene.memory())),
  HANG("hangs", Scene::awaitEnd),
  INTERRUPT("interrupts its thread", scene -> Thread.currentThread().interrupt()),
  CLOSE_STREAM("closes its stream", scene -> scene.stream().close()),
  CALL_NODE("calls the node", scene -> callNode(scene.node())),
  WAIT_FOR_NODE("waits for a future of the node", scene -> waitFor(scene.node()));

  /** Objects that an act can use. */
  interface Scene {
    /** Returns the node of the server whose application misbehaves. */
    RaftNode<String, Integer> node();

    /** Returns the stream that the library gave to the application. */
    Closeable stream();

    /** Returns a list whose content stays in memory until the misbehaviour must end. */
    List<byte[]> memory();

    /** Waits until the misbehaviour must end. */
    void awaitEnd() throws InterruptedException;
  }

  private interface Deed {
    void perform(Scene scene) throws Exception;
  }

  private final String words;
  private final Deed deed;

  Misbehaviour(String words, Deed deed) {
    this.words = words;
    this.deed = deed;
  }

  void perform(Scene scene) throws Exception {
    deed.perform(scene);
  }

  @Override
  public String toString() {
    return words;
  }

  private static int recurse(int depth) {
    return depth == 0 ? 0 : 1 + recurse(depth + 1);
  }

  /** Uses up the memory until even a small object does not fit. Throws the last error. */
  private static void exhaust(List<byte[]> memory) {
    for (int size = 1 << 20; ; size /= 2) {
      try {
        while (true) {
          memory.add(new byte[size]);
        }
      } catch (OutOfMemoryError e) {
        if (size <= 32) {
          throw e;
        }
      }
    }
  }

  private static void callNode(RaftNode<String, Integer> node) {
    node.status();
    List<CompletableFuture<?>> _ =
        List.of(node.read(() -> 0), node.snapshot(), node.transferLeadership(node.id()));
  }

  private static void waitFor(RaftNode<String, Integer> node) throws Exception {
    try {
      // A wait without a limit would fail at once.
      Waits.get(node.read(() -> 0, Duration.ofMillis(50)), 1, TimeUnit.MINUTES);
    } catch (ExecutionException _) {
      // The read fails at its deadline, because the thread that could answer it waits here.
    }
  }
}
