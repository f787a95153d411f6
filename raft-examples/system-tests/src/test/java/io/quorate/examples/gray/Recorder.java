// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.gray;

import io.quorate.Codec;
import io.quorate.Query;
import java.io.PrintStream;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The load of one process, and its output, which {@link Records} reads. */
final class Recorder {
  static final Query<Void, Long> READ = Query.of("read", Codec.int64());

  private static final String COMMAND = "x".repeat(4_000);
  private static final long PAUSE_MILLIS = 200;

  /** The real output, because {@link OutsiderMain} captures that of the command line. */
  private static final PrintStream OUT = System.out;

  private Recorder() {}

  static void print(String kind, Object... values) {
    OUT.println(kind + "\t" + System.currentTimeMillis() + "\t"
        + Stream.of(values).map(String::valueOf).collect(Collectors.joining("\t")));
  }

  /** Sends four commands and one linearizable read a second, without waiting for the answers. */
  static void startLoad(
      Function<String, CompletableFuture<?>> propose, Supplier<CompletableFuture<?>> read) {
    long[] count = {0};
    repeat(PAUSE_MILLIS, () -> {
      long number = count[0]++;
      boolean isCommand = number % 5 != 0;
      print("sent", number, isCommand);
      CompletableFuture<?> _ = (isCommand ? propose.apply(COMMAND) : read.get())
          .whenComplete((result, failure) ->
              print("ended", number, failure == null, Objects.toString(failure, "")));
    });
  }

  /** Repeats a task on a thread of its own. A failure ends the process, and so fails the test. */
  static void repeat(long pauseMillis, Runnable task) {
    new Thread(() -> {
          try {
            while (true) {
              task.run();
              Thread.sleep(pauseMillis);
            }
          } catch (InterruptedException | RuntimeException e) {
            print("failed", e);
            Runtime.getRuntime().halt(1);
          }
        })
        .start();
  }
}
