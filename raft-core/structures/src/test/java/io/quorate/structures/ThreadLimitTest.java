// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.HealthEndpoint;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Jvm;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A server and a client in a process that cannot start a thread. The process limits its own address
 * space to less than a further stack, because a limit of threads does not hold for root.
 */
@Tag("slow")
class ThreadLimitTest {
  private static final String PRLIMIT = "/usr/bin/prlimit";

  @Test
  void noCallbackIsLostAndALossPassesABlockedListenerAndService() throws Exception {
    assumeTrue(Files.isExecutable(Path.of(PRLIMIT)));
    assertThat(Jvm.run(ThreadLimitTest.class, "-Xss512m"))
        .contains("No thread can start", "The handle of the lock \"a\"");
  }

  public static void main(String[] arguments) throws Exception {
    Site site = new Site(Site.Place.REMOTE);
    HealthEndpoint endpoint = HealthEndpoint.start(
        site.server.node()::health, new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    site.subject.map("m").set("k", "old");
    reachLimit();

    CompletableFuture<Void> free = new CompletableFuture<>();
    AtomicInteger services = new AtomicInteger();
    Candidate candidate = site.subject.election("e").campaign("a", fence -> {
      services.incrementAndGet();
      return () -> {
        services.decrementAndGet();
        free.join();
      };
    });
    Await.until(() -> services.get() == 1);
    LockHandle handle = site.subject.leasedLock("a").acquireAsync().join();
    CompletableFuture<Void> lost = handle.whenLost();
    List<String> heard = new CopyOnWriteArrayList<>();
    site.subject.map("m").addPrefixListener("", (key, state) -> {
      site.subject.leasedLock("b").acquireAsync().join().close();
      heard.add(state.value());
      free.join();
    });
    Await.until(() -> heard.contains("old"));
    var unused = candidate.resign();
    Await.until(() -> services.get() == 0);

    assertThat(site.server.leasedLock("a").release(handle.getFence())).isTrue();
    assertThat(handle.renew(Await.LIMIT)).isFalse();
    lost.join();

    site.server.map("m").set("k", "new");
    free.complete(null);
    Await.until(() -> heard.contains("new"));

    site.server.node().snapshot().join();
    try (Socket probe =
        new Socket(endpoint.address().getAddress(), endpoint.address().getPort())) {
      probe.getOutputStream().write("GET /health/live HTTP/1.1\r\n\r\n".getBytes(UTF_8));
      assertThat(new String(probe.getInputStream().readAllBytes(), UTF_8)).startsWith("HTTP/1.1");
    }
    endpoint.close();
    site.close();
    Await.until(() -> Thread.getAllStackTraces().keySet().stream()
        .noneMatch(thread -> thread.getName().startsWith("quorate")));
  }

  private static void reachLimit() throws Exception {
    String size = Files.readAllLines(Path.of("/proc/self/status")).stream()
        .filter(line -> line.startsWith("VmSize"))
        .findFirst()
        .orElseThrow();
    long bytes = (Long.parseLong(size.replaceAll("\\D", "")) << 10) + (400L << 20);
    assertThat(
            new ProcessBuilder(PRLIMIT, "--pid=" + ProcessHandle.current().pid(), "--as=" + bytes)
                .start()
                .waitFor())
        .isZero();
    // Threads that have ended meanwhile have left room.
    assertThatThrownBy(() -> {
          for (int i = 0; i < 10; i++) {
            Thread thread = new Thread(new CompletableFuture<>()::join);
            thread.setDaemon(true);
            thread.start();
          }
        })
        .isInstanceOf(OutOfMemoryError.class);
  }
}
