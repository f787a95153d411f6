// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.examples.CodeBlocks;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.ChildProcess;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the source file in the README, with free ports in place of its own. */
class ReadmeProgramTest {
  private static final String CLASS_PATH = System.getProperty("java.class.path");
  private static final Pattern ADDRESS = Pattern.compile("127\\.0\\.0\\.1:\\d+");

  /** The examples on this class path log only warnings, so the log could be empty. */
  private static final String DEFAULT_LOG_LEVEL = "-Dorg.slf4j.simpleLogger.defaultLogLevel=info";

  @TempDir
  private Path directory;

  @Test
  @Tag("slow")
  @DisplayName("three servers of the README's program share their state, and end with their input")
  void program() throws IOException, InterruptedException {
    save();
    try (ChildProcess n1 = start("n1");
        ChildProcess n2 = start("n2");
        ChildProcess n3 = start("n3")) {
      assertThat(pressEnter(n1)).isEqualTo("5");
      assertThat(pressEnter(n2)).isEqualTo("10");
      assertThat(pressEnter(n3)).isEqualTo("15");

      n1.closeInput();
      assertThat(n1.awaitExit(Await.LIMIT)).isZero();
    }
    assertThat(directory.resolve("n1.log"))
        .content()
        .as("the log has no warning of the JVM")
        .isNotEmpty()
        .doesNotContain("WARNING:");
  }

  private void save() throws IOException {
    List<String> blocks = CodeBlocks.shownBy("README.md");
    assertThat(blocks).hasSize(1);
    String code = ADDRESS.matcher(blocks.get(0)).replaceAll(_ -> LoopbackPorts.reserveAddress());
    Files.writeString(directory.resolve("Shop.java"), code);
  }

  private ChildProcess start(String id) throws IOException {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    ProcessBuilder command = new ProcessBuilder(
        java,
        "-Xmx256m",
        "-XX:TieredStopAtLevel=1",
        DEFAULT_LOG_LEVEL,
        "-cp",
        CLASS_PATH,
        "Shop.java",
        id);
    return ChildProcess.piped(
        command.directory(directory.toFile()),
        Redirect.to(directory.resolve(id + ".log").toFile()));
  }

  private static @Nullable String pressEnter(ChildProcess server) throws IOException {
    server.send("");
    return server.line();
  }
}
