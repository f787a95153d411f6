// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.torture;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Await;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Pauses the process of a lock's holder, which is one of three servers. */
@Tag("slow")
class PausedHolderTest {
  /** A token, and the count after a write with it. */
  private record Hold(long token, long count) {}

  @Test
  @Timeout(180)
  @DisplayName("a holder that is paused with SIGSTOP loses its lock, and its token is refused")
  void losesItsLock(@TempDir Path directory) throws IOException, InterruptedException {
    Report report = new Report(new PrintStream(OutputStream.nullOutputStream()));
    try (Cluster cluster = new Cluster(directory, new Settings(2_000, 400, false, false), report)) {
      for (Server founder : cluster.members()) {
        founder.start();
      }
      Server holder = cluster.server("n1");
      Server other = cluster.server("n2");
      Hold old = lockAndWrite(holder);

      Hold next;
      Closeable pause = holder.pause();
      try (pause) {
        next = lockAndWrite(other);
      }

      assertThat(next.token).isGreaterThan(old.token);
      assertThat(next.count).isGreaterThan(old.count);
      assertThat(resultOf(holder, "fenced invoices " + old.token)).isEqualTo("0");
      assertThat(resultOf(holder, "count invoices")).isEqualTo("" + next.count);
      assertThat(answerOf(holder, "await-loss invoices " + old.token)).startsWith("ok");
      assertThat(resultOf(holder, "unlock invoices " + old.token)).isEqualTo("false");
    }
  }

  /** Locks again if the lease has ended before the write, which happens on a busy machine. */
  private static Hold lockAndWrite(Server server) {
    return Await.value(
        () -> {
          long token = Long.parseLong(resultOf(server, "lock invoices"));
          String count = token == 0 ? "0" : resultOf(server, "fenced invoices " + token);
          return new Hold(token, Long.parseLong(count));
        },
        hold -> hold.count > 0);
  }

  /** Repeats a request until the cluster answers it. */
  private static String resultOf(Server server, String request) {
    return Await.value(() -> answerOf(server, request), text -> text.startsWith("ok "))
        .substring(3);
  }

  private static String answerOf(Server server, String request) {
    return server
        .askStructures(request)
        .orTimeout(Await.LIMIT.toSeconds(), TimeUnit.SECONDS)
        .join();
  }
}
