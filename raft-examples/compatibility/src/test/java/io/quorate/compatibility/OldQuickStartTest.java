// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.io.CleanupMode.ON_SUCCESS;

import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The code in the README of the first release works with today's jars, and keeps its data. */
@Tag("nightly")
class OldQuickStartTest {
  private static final String FIRST_RELEASE = "preview-1";
  private static final int COMMANDS = 20;

  /** The README names these packages below its code, instead of showing imports. */
  private static final String IMPORTS = """
      import io.quorate.*;
      import io.quorate.model.*;
      import io.quorate.storage.rocksdb.*;
      import io.quorate.testing.*;
      import io.quorate.transport.netty.*;
      import java.nio.file.*;
      import java.util.*;
      import java.util.concurrent.*;
      """;

  @TempDir(cleanup = ON_SUCCESS)
  Path directory;

  private final List<Program> servers = new ArrayList<>();

  /** Number of failed proposals that may have been applied. */
  private int failures;

  @AfterEach
  void killServers() {
    servers.forEach(Program::close);
    servers.clear();
  }

  @Test
  @DisplayName("the quick start compiles unchanged, and continues with the data that it wrote")
  void continues() throws Exception {
    String source = codeBlocks().get(0);
    compile("unchanged", Jars.today(), source);

    // The README's ports are fixed, so a run with them could meet another program.
    String movable =
        source.replaceAll("\"127.0.0.1:710\" \\+ (\\w+)", "System.getProperty(\"n\" + $1)");
    assertThat(movable).doesNotContain("127.0.0.1");
    List<String> addresses = new ArrayList<>();
    for (int i = 1; i <= 3; i++) {
      addresses.add("-Dn" + i + "=" + LoopbackPorts.reserveAddress());
    }
    Jars old = Jars.of(ReleaseRow.named(FIRST_RELEASE));
    Path oldClasses = compile("old", old, movable);
    start(
        List.of(old.with(oldClasses), old.with(oldClasses), old.with(oldClasses)),
        addresses,
        "bootstrap");
    long value = 0;
    for (int i = 0; i < COMMANDS; i++) {
      value = addOne(value);
    }

    // One server keeps its old class files. The second start reads the converted data.
    Jars compiled = Jars.today().with(compile("today", Jars.today(), movable));
    for (int round = 0; round < 2; round++) {
      killServers();
      start(List.of(Jars.today().with(oldClasses), compiled, compiled), addresses);
      value = addOne(value);
    }
  }

  @Test
  @DisplayName("the README's test of the state machine compiles unchanged, and passes")
  void testOfStateMachine() throws Exception {
    List<String> blocks = codeBlocks();
    String imports = """
        import static org.assertj.core.api.Assertions.assertThat;
        import org.junit.jupiter.api.Test;
        import readme.CounterServer.Counter;
        """;
    String main = """
        class Main {
          public static void main(String[] args) {
            new CounterTest().survivesTheLossOfItsLeader();
            System.out.println("passed");
          }
        }
        """;
    Path classes = compile("test", Jars.today(), imports + blocks.get(0) + blocks.get(1) + main);

    assertThat(Program.run("test", Jars.today().with(classes), directory, List.of("readme.Main")))
        .isEqualTo("passed");
  }

  private static List<String> codeBlocks() throws IOException, InterruptedException {
    ReleaseRow first = ReleaseRow.named(FIRST_RELEASE);
    Jars.of(first); // It explains what to do if the commit is missing.
    String readme = Jars.inRepository(List.of("git", "show", first.commit() + ":README.md"));
    return Pattern.compile("```java\n(.*?)```", Pattern.DOTALL)
        .matcher(readme)
        .results()
        .map(block -> block.group(1))
        .toList();
  }

  private Path compile(String name, Jars jars, String code) throws IOException {
    Path sources = Files.createDirectories(directory.resolve(name));
    Files.writeString(sources.resolve("CounterServer.java"), "package readme;\n" + IMPORTS + code);
    return jars.compile(sources, directory.resolve(name + "-classes"));
  }

  private void start(List<Jars> releases, List<String> addresses, String... more)
      throws IOException {
    for (Jars jars : releases) {
      String number = "" + (servers.size() + 1);
      List<String> arguments = new ArrayList<>(addresses);
      arguments.addAll(List.of("readme.CounterServer", number));
      arguments.addAll(List.of(more));
      servers.add(new Program("n" + number, jars, directory, line -> false, arguments));
    }
  }

  /** Presses a key on one server after the other until one adds 1. Returns the new value. */
  private long addOne(long before) throws InterruptedException {
    long deadline = System.nanoTime() + SECONDS.toNanos(Program.TIMEOUT_SECONDS);
    for (int attempt = 0; ; attempt++) {
      Program server = servers.get(attempt % servers.size());
      String answer = server.ask("");
      if (answer.startsWith("now ")) {
        server.nextLine("the value that it has read");
        long value = Long.parseLong(answer.substring("now ".length()));
        assertThat(value)
            .as("the counter of %s; see docs/compatibility.md", server)
            .isBetween(before + 1, before + 1 + failures);
        return value;
      }
      if (deadline - System.nanoTime() < 0) {
        throw server.failure("takes no command: " + answer);
      }
      failures += answer.contains("NotLeaderException") ? 0 : 1;
      LockSupport.parkNanos(20_000_000); // The old release refuses at once if it does not lead.
    }
  }
}
