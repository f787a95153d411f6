// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.io.CleanupMode.ON_SUCCESS;

import io.quorate.compatibility.single.FeedServer;
import io.quorate.compatibility.single.MapServer;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the tools and the servers of earlier releases make of a server that runs today's code. */
@Tag("nightly")
class AfterUpgradeTest {
  @TempDir
  static Path classes;

  @TempDir(cleanup = ON_SUCCESS)
  Path directory;

  @BeforeAll
  static void compile() throws Exception {
    release("preview-3").compile(MapServer.class, classes);
  }

  private static Jars release(String name) throws IOException, InterruptedException {
    return Jars.of(ReleaseRow.named(name));
  }

  @Test
  @DisplayName("each tool finds an upgraded server healthy, and later ones still get the warning")
  void status() throws Exception {
    String address = LoopbackPorts.reserveAddress();
    List<String> server = List.of(MapServer.class.getName(), address);
    Program.run("server", release("preview-3").with(classes), directory, server);

    try (Program upgraded =
        new Program("server", Jars.today().with(classes), directory, line -> false, server)) {
      upgraded.nextLine("that it is ready");
      List<String> status =
          List.of("io.quorate.cli.Quorate", "status", "--cluster", "shop", "--server", address);

      assertThat(Program.run("tool", release("preview-3"), directory, status))
          .doesNotContain("version 1, so");
      for (Jars jars : List.of(
          release("preview-4"),
          release("preview-5"),
          release("preview-6"),
          release("preview-7"),
          release("preview-8"),
          Jars.today())) {
        assertThat(Program.run("tool", jars, directory, status)).contains("version 1, so");
      }
    }
  }

  @Test
  @DisplayName("after a crash and a rollback, no release shows failed commands in the change feed")
  void rollbackAfterCrash() throws Exception {
    assertThat(failedInFeed(Jars.today(), 40)).isZero();

    assertThatThrownBy(() -> failedInFeed(release("preview-3"), 0))
        .hasMessageContaining("the required field 1001");
    assertThat(failedInFeed(release("preview-4"), 0)).isZero();
    assertThat(failedInFeed(release("preview-3"), 0)).isZero();
  }

  private int failedInFeed(Jars jars, int failures) throws IOException, InterruptedException {
    List<String> arguments = List.of(FeedServer.class.getName(), String.valueOf(failures));
    return Integer.parseInt(Program.run("server", jars.with(classes), directory, arguments));
  }
}
