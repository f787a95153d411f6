// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.promise;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.RaftServer;
import io.quorate.cli.Quorate;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.model.NodeId;
import io.quorate.structures.LockHandle;
import io.quorate.structures.Structures;
import io.quorate.transport.netty.NettyTransport;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands for locks, on a server that allows no remote clients. */
@Tag("slow")
class LockCommandsTest {
  private static final NodeId SELF = NodeId.of("n1");

  private final NettyTransport transport =
      NettyTransport.builder("test", SELF).listen("127.0.0.1:0").build();

  @TempDir
  private Path directory;

  @Test
  void anOperatorListsAllHoldersAndReleasesOnlyAHandle() throws Exception {
    try (RaftServer server = server().openAdministration(true).start();
        Structures structures = Structures.builder()
            .lease(Await.LIMIT)
            .start(server, 1, node -> node.bootstrap(List.of(SELF)))) {
      LockHandle handle = structures.leasedLock("night\nly").withLabel("job 7").acquire();
      IntStream.range(0, 1000)
          .mapToObj(i -> structures.election("e" + i).campaign("ann"))
          .toList()
          .forEach(candidate -> Await.until(candidate::isLeader));
      Await.until(structures.election("last").campaign("bob")::isLeader);
      long ofThread = structures.lock("thread").lockAndGetFence();

      assertThat(lock("list").out().lines())
          .hasSize(1004)
          .anyMatch(
              line -> line.matches("night.ly +handle +" + handle.getFence() + " +job 7 +\\d+ +0"));
      assertThat(lock("list", "--json").out())
          .contains(
              "{\"locks\":[{\"name\":",
              "\"kind\":\"election\",\"token\":",
              "\"label\":\"bob\",\"leaseLeftMillis\":",
              "\"waiters\":0");
      assertThat(lock("release", "thread", "" + ofThread, "--yes").err())
          .contains("no handle holds", "a thread holds it");
      assertThat(lock("release", "last", "5", "--yes").err()).contains("that is an election");
      assertThat(lock("release", "typo", "5", "--yes").err()).contains("nobody holds");
      assertThat(lock("release", "night\nly", "5", "--yes").err())
          .contains("its holder has the token " + handle.getFence());
      assertThat(lock("release", "", "5", "--yes").code()).isEqualTo(2);
      assertThat(lock("release", "night\nly", "" + handle.getFence()).code()).isOne();
      Output released = lock("release", "night\nly", "" + handle.getFence(), "--yes");
      assertThat(released.err()).contains("may still be running");
      assertThat(released.code()).isZero();
      assertThat(structures.lock("night\nly").isLocked()).isFalse();
    }
  }

  @Test
  void theTokenFindsALockWhoseNameArrivesChanged() throws Exception {
    try (RaftServer server = server().openAdministration(true).start();
        Structures structures = Structures.builder()
            .lease(Await.LIMIT)
            .start(server, 1, node -> node.bootstrap(List.of(SELF)))) {
      String similar = "" + structures.leasedLock("Mälmo").acquire().getFence();
      Map.of("M?lmo", "Målmo", "K\uFFFD\uFFFDln", "Köln", "a?b", "a\nb", "@@x", "@@x", "a?", "a?")
          .forEach((typed, name) -> {
            String token =
                "" + structures.leasedLock(name).tryAcquire().orElseThrow().getFence();
            assertThat(lock("release", typed, token, "--yes").code()).as(name).isZero();
            assertThat(structures.lock(name).isLocked()).isFalse();
          });
      for (String other : List.of("Målmo", "K?ln", "?", "@Mälmo", "M??lmo?")) {
        assertThat(lock("release", other, similar, "--yes").code()).as(other).isOne();
      }
      String ofThree = "" + structures.leasedLock("äöü").acquire().getFence();
      for (String other : List.of("??", "ö??")) {
        assertThat(lock("release", other, ofThree, "--yes").code()).as(other).isOne();
      }
      assertThat(structures.lock("Mälmo").isLocked()).isTrue();
    }
  }

  @Test
  void othersAreRefused() throws Exception {
    try (RaftServer server = server().start();
        Structures structures =
            Structures.builder().start(server, 1, node -> node.bootstrap(List.of(SELF)))) {
      long fence = structures.leasedLock("a").acquire().getFence();
      assertThat(lock("list").err()).contains("may not administer", "openAdministration");
      assertThat(lock("release", "a", "" + fence, "--yes").err()).contains("may not administer");
    }
  }

  private RaftServer.Builder server() {
    return RaftServer.builder().transport(transport).dataDirectory(directory).config(Steady.ALONE);
  }

  private Output lock(String... words) {
    List<String> all = new ArrayList<>(List.of("lock"));
    all.addAll(List.of(words));
    all.addAll(List.of(
        "--cluster=test",
        "--group=1",
        "--server=127.0.0.1:" + transport.localAddress().getPort()));
    return Output.of(() -> Quorate.run(all.toArray(String[]::new)));
  }
}
