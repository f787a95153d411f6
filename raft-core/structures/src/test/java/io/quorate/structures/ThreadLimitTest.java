// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.HealthEndpoint;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.ThreadLimit;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A server and a client in a process that cannot start a thread. */
@Tag("slow")
class ThreadLimitTest {
  @Test
  void noCallbackIsLostAndALossPassesABlockedListenerAndService() throws Exception {
    assertThat(ThreadLimit.run(ThreadLimitTest.class))
        .contains("No thread can start", "The handle of the lock \"a\"");
  }

  public static void main(String[] arguments) throws Exception {
    Site site = new Site(Site.Place.REMOTE);
    HealthEndpoint endpoint = HealthEndpoint.start(
        site.server.node()::health, new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    site.subject.map("m").set("k", "old");
    ThreadLimit.reach();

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
    var _ = candidate.resign();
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
}
