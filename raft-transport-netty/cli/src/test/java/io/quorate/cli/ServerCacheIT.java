// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli;

import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Await;
import io.quorate.fixtures.ChildProcess;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code quorate server} through the script, which creates and passes its AOT cache. */
@Tag("slow")
@EnabledOnOs(OS.LINUX)
class ServerCacheIT {
  /** Notes its calls, accepts only a cache that it has written, and trains while "hold" exists. */
  private static final String FAKE_JAVA = """
      #!/bin/sh
      top=${0%/*/bin/java}
      echo "$*" >> "$top/calls"
      case $* in
        -fullversion) cat "$top/version" >&2 ;;
        *AOTMode=on*) grep -q good ../server.aot ;;
        *AOTMode=record*) while [ -e "$top/hold" ]; do sleep 0.1; done ;;
        *AOTMode=create*) echo good > server.aot ;;
        *--help) echo "$*" ;;
        *) exec sleep 600 ;;
      esac
      """;

  private final List<ChildProcess> servers = new ArrayList<>();

  @TempDir
  private Path directory;

  private Path javaHome;

  @BeforeEach
  void install() throws IOException {
    Files.copy(Path.of("target/quorate"), directory.resolve("quorate"), COPY_ATTRIBUTES);
    Files.copy(Path.of("target/quorate.jar"), directory.resolve("quorate.jar"));
    javaHome = Files.createDirectories(directory.resolve("jdk/bin")).getParent();
    Path java = Files.writeString(javaHome.resolve("bin/java"), FAKE_JAVA);
    Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
    Files.writeString(directory.resolve("version"), "openjdk full version \"25.0.3+9\"");
  }

  @AfterEach
  void noProcessOutlivesTheServers() {
    servers.forEach(ChildProcess::close);
    Await.until(this::processes, () -> processes().isEmpty());
  }

  /** Returns the processes that the script has started. A real server is one of them. */
  private List<String> processes() {
    return ProcessHandle.allProcesses()
        .flatMap(process -> process.info().commandLine().stream())
        .filter(line -> line.contains(directory.toString()))
        .toList();
  }

  private ProcessBuilder server(String options, String... arguments) {
    ProcessBuilder command = new ProcessBuilder(directory.resolve("quorate").toString(), "server");
    command.command().addAll(List.of(arguments));
    command.environment().put("JAVA_HOME", javaHome.toString());
    command.environment().put("QUORATE_CACHE", directory.resolve("the cache").toString());
    command.environment().put("QUORATE_OPTS", options);
    return command;
  }

  private ChildProcess start(String options, String... arguments) throws IOException {
    Path log = directory.resolve("output" + servers.size());
    servers.add(ChildProcess.start(server(options, arguments), log));
    return servers.getLast();
  }

  private String help(String options) throws Exception {
    return ChildProcess.run(server(options, "--help"), Await.LIMIT);
  }

  /** Returns a path in the only folder of the cache. */
  private Path cached(String name) throws Exception {
    help("");
    try (Stream<Path> folders = Files.list(directory.resolve("the cache"))) {
      return folders.findAny().orElseThrow().resolve(name);
    }
  }

  private List<String> trainingRuns() throws IOException {
    return Files.readAllLines(directory.resolve("calls")).stream()
        .filter(call -> call.endsWith("--train"))
        .toList();
  }

  /** Checks that Java adds nothing to the output, and returns whether it has used the cache. */
  private boolean usesCache(String option, String expectedOutput) throws Exception {
    Path log = directory.resolve("classes.log");
    assertThat(help(option + " -Xlog:class+load:file=" + log)).isEqualTo(expectedOutput);
    return Files.readString(log).contains(" picocli.CommandLine source: shared objects file");
  }

  @Test
  @Tag("thorough")
  void aRestartUsesTheCacheUnlessItIsDamagedOrDoesNotFit() throws Exception {
    javaHome = Path.of(System.getProperty("java.home"));
    String usage = help("");
    Path cache = cached("server.aot");
    ChildProcess first =
        start("", "--dev", "--set=transport.listen=" + LoopbackPorts.reserveAddress());
    Await.until(first::output, () -> first.output().contains("listens for clients"));
    while (processes().size() > 1) { // The script limits the training run to ten minutes.
      assertThat(first.endsWithin(Duration.ofMillis(200))).as(first.output()).isFalse();
    }
    assertThat(cache.getParent().toFile().list()).containsExactly("server.aot");
    assertThat(first.output()).doesNotContain("training", "[aot");
    first.close();

    assertThat(usesCache("", usage)).isTrue();
    assertThat(usesCache("-XX:+UseG1GC -Xmx2g", usage)).isTrue();
    for (String option : List.of(
        "-XX:-UseCompressedOops",
        "-XX:-UseCompactObjectHeaders",
        "-XX:+UseZGC",
        "-Xshare:off",
        "--add-modules=java.sql")) {
      assertThat(usesCache(option, usage)).as(option).isFalse();
    }
    byte[] whole = Files.readAllBytes(cache);
    for (byte[] damaged : List.of(
        new byte[0],
        Arrays.copyOf(whole, whole.length / 2),
        overwritten(whole, 16),
        overwritten(whole, whole.length / 4))) {
      Files.delete(cache);
      Files.write(cache, damaged);
      assertThat(usesCache("", usage)).isFalse();
    }
  }

  private static byte[] overwritten(byte[] whole, int from) {
    byte[] bytes = whole.clone();
    Arrays.fill(bytes, from, from + 4096, (byte) 1);
    return bytes;
  }

  @Test
  void serversThatStartTogetherShareOneTrainingRunThatKnowsNothingOfThem() throws Exception {
    Path cache = cached("server.aot");
    for (int i = 0; i < 3; i++) {
      start("-Dconfigured=1", "configured.properties");
    }
    Await.until(() -> Files.exists(cache) && processes().isEmpty());

    assertThat(trainingRuns()).singleElement().asString().doesNotContain("configured");
    assertThat(help("")).contains("-XX:+UseCompactObjectHeaders", "-XX:AOTCache=" + cache);
  }

  @Test
  void aCgroupWithLittleMemoryGetsNoTrainingRun() throws Exception {
    Path cat = Files.writeString(
        javaHome.resolve("bin/cat"),
        "#!/bin/sh\ncase $1 in */memory.max) echo 300000000 ;; *) exec /bin/cat \"$@\" ;; esac");
    Files.setPosixFilePermissions(cat, PosixFilePermissions.fromString("rwx------"));
    ProcessBuilder command = server("", "started");
    command.environment().put("PATH", cat.getParent() + ":" + System.getenv("PATH"));
    servers.add(ChildProcess.start(command, directory.resolve("output")));

    Path calls = directory.resolve("calls");
    Await.until(() -> Files.exists(calls) && Files.readString(calls).contains("server started"));
    Await.until(() -> processes().isEmpty());
    assertThat(calls).content().doesNotContain("AOTMode");
  }

  @Test
  @Tag("thorough")
  void aKilledServerEndsItsTrainingRun() throws Exception {
    Files.createFile(directory.resolve("hold"));
    Path folder = cached("");
    ChildProcess server = start("");
    Await.until(() -> !trainingRuns().isEmpty());
    server.kill();

    Await.until(() -> processes().isEmpty());
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  @Tag("thorough")
  void aServerReplacesADamagedCacheAndTheRemainsOfAKilledTrainingRun() throws Exception {
    Path cache = Files.writeString(cached("server.aot"), "damaged");
    Path remains = Files.createDirectory(cache.resolveSibling("training"));
    Files.createFile(remains.resolve("record"));
    Files.setLastModifiedTime(remains, FileTime.fromMillis(0));
    start("");

    Await.until(() -> Files.readString(cache).contains("good") && Files.notExists(remains));
  }

  @Test
  void anotherJarOrJdkGetsNoCache() throws Exception {
    Files.writeString(cached("server.aot"), "good");
    Path version = directory.resolve("version");
    String original = Files.readString(version);
    Files.writeString(version, original.replace("25.0.3", "25.0.4"));
    assertThat(help("")).doesNotContain("AOTCache");
    Files.writeString(version, original);
    assertThat(help("")).contains("AOTCache");

    replaceJar();
    assertThat(help("")).doesNotContain("AOTCache");
  }

  @Test
  @Tag("thorough")
  void aJarThatIsReplacedDuringTheTrainingRunLeavesNoCache() throws Exception {
    Path hold = Files.createFile(directory.resolve("hold"));
    Path folder = cached("");
    start("");
    Await.until(() -> !trainingRuns().isEmpty());
    replaceJar();
    Files.delete(hold);

    Await.until(() -> processes().isEmpty());
    assertThat(folder).isEmptyDirectory();
  }

  /** Keeps the jar's size and time, as a reproducible build may. */
  private void replaceJar() throws IOException {
    Path jar = directory.resolve("quorate.jar");
    FileTime time = Files.getLastModifiedTime(jar);
    Files.write(jar, overwritten(Files.readAllBytes(jar), 0));
    Files.setLastModifiedTime(jar, time);
  }
}
