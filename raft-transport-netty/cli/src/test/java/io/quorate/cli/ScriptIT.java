// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.fixtures.Await;
import io.quorate.fixtures.ChildProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the script {@code quorate}, which must behave alike with and without a class archive. */
@EnabledOnOs({OS.LINUX, OS.MAC})
class ScriptIT {
  private static final Set<PosixFilePermission> PRIVATE =
      PosixFilePermissions.fromString("rwx------");

  @TempDir
  private Path directory;

  /** Runs a command, checks its output, and returns whether its classes came from an archive. */
  private boolean run(String cache) throws Exception {
    return run(cache, "status", "-Xmx128m");
  }

  private boolean run(String cache, String name, String option) throws Exception {
    Path log = directory.resolve("classes.log");
    ProcessBuilder command = new ProcessBuilder("target/quorate", name, "--help");
    command.environment().put("JAVA_HOME", System.getProperty("java.home"));
    command.environment().put("QUORATE_CACHE", cache);
    command.environment().put("QUORATE_OPTS", option + " -Xlog:class+load:file=" + log);
    assertThat(ChildProcess.run(command, Await.LIMIT).strip())
        .startsWith("Usage: quorate " + name)
        .endsWith("argument.");
    return Files.readString(log).contains(Quorate.class.getName() + " source: shared objects file");
  }

  private List<Path> find(String name) {
    // Files.walk would fail on a file that the builder of the archive has just renamed.
    try (Stream<Path> folders = Files.list(directory.resolve("the cache"))) {
      return folders.map(folder -> folder.resolve(name)).filter(Files::exists).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void laterStartsUseAnArchiveUnlessItIsDamagedOrOthersCanReplaceIt() throws Exception {
    Path cache = directory.resolve("the cache");
    assertThat(run(cache.toString())).isFalse();
    run(cache.toString());
    Await.until(() -> find("building").isEmpty());
    assertThat(run(cache.toString())).isTrue();
    assertThat(directory.resolve("classes.log"))
        .content()
        .contains(" picocli.CommandLine source: shared objects file");
    assertThat(run("")).isFalse();

    Files.setPosixFilePermissions(cache, PosixFilePermissions.fromString("rwxrwxrwx"));
    assertThat(run(cache.toString())).isFalse();
    Files.setPosixFilePermissions(cache, PRIVATE);

    Path archive = find("archive.jsa").get(0);
    byte[] bytes = Files.readAllBytes(archive);
    Arrays.fill(bytes, bytes.length / 4, bytes.length / 2, (byte) 1);
    Files.delete(archive);
    Files.write(archive, bytes);
    assertThat(run(cache.toString())).isFalse();
  }

  @Test
  void anOptionThatChangesTheModulesGetsAnArchiveThatFits() throws Exception {
    String cache = directory.resolve("the cache").toString();
    String option = "--add-opens=java.base/java.lang=ALL-UNNAMED";
    run(cache, "query", option);
    run(cache, "query", option);
    Await.until(() -> find("building").isEmpty());
    assertThat(run(cache, "query", option)).isTrue();
    assertThat(run(cache, "query", option + " -XX:-UseCompressedOops")).isFalse();
    Await.until(() -> find("building").isEmpty());
  }

  @ParameterizedTest
  @CsvSource({"1.8.0_402-b06, 1", "17.0.20+8, 1", "24+36, 1", "25+36, 0", "100.0.1+1, 0"})
  void refusesAJavaThatIsTooOld(String version, int exitCode) throws Exception {
    String java = "[ $1 != -fullversion ] || echo 'openjdk full version \"" + version + "\"' >&2";
    String output = ChildProcess.run(withJava(java, "\"$0\" --help; echo $?"), Await.LIMIT);
    assertThat(output.strip()).endsWith("" + exitCode);
    assertThat(output.contains(version + "\", which is too old. Install Java 25 or later"))
        .isEqualTo(exitCode == 1);
  }

  @Test
  void acceptsTheGarbageCollectorOfTheUser() throws Exception {
    assertThat(run("", "status", "-XX:+UseParallelGC")).isFalse();
  }

  @Test
  void deletesOnlyItsOwnOldFolders() throws Exception {
    Path cache = Files.createDirectory(directory.resolve("the cache"));
    Files.setPosixFilePermissions(cache, PRIVATE);
    for (int i = 0; i < 11; i++) {
      Files.createFile(Files.createDirectory(cache.resolve("classes-fall-" + i)).resolve("notes"));
      Files.createFile(Files.createDirectory(cache.resolve("classes-map-" + i)).resolve("source"));
    }
    run(cache.toString());
    assertThat(find("notes")).hasSize(11);
    assertThat(find("source")).hasSize(9);
  }

  @Test
  void worksIfTheCacheCannotBeCreated() throws Exception {
    Path file = Files.createFile(directory.resolve("file"));
    assertThat(run(file.resolve("cache").toString())).isFalse();
    assertThat(run(file.resolve("cache").toString(), "server", "-Xmx128m")).isFalse();
  }

  @Test
  void createsNoHomeDirectory() throws Exception {
    Path home = directory.resolve("home");
    ProcessBuilder command = withJava("", "exec \"$0\" status");
    command.environment().remove("QUORATE_CACHE");
    command.environment().put("HOME", home.toString());
    ChildProcess.run(command, Await.LIMIT);
    assertThat(home).doesNotExist();

    Files.createDirectory(home, PosixFilePermissions.asFileAttribute(PRIVATE));
    ChildProcess.run(command, Await.LIMIT);
    assertThat(home.resolve(".cache/quorate")).isDirectory();
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void theBuilderKeepsNoLockPipeOrSecretOfItsCaller() throws Exception {
    String java = """
        cd "${0%/*/bin/java}"
        for word; do
          case $word in
            -XX:DumpLoadedClassList=*) seq 1000 > "${word#*=}" ;;
            -Xshare:dump)
              env > new && mv new builder
              while [ -e builder ] && [ $((i += 1)) -lt 1200 ]; do sleep 0.1; done ;;
          esac
        done
        """;
    String caller = """
        for call in first second; do
          (flock -n 200 && flock -n 9 && out=$(SECRET=1 "$0" status 2>&1)) 200>high 9>low || exit
        done
        flock -n high true && flock -n low true
        """;
    Path builder = directory.resolve("builder");
    try {
      ChildProcess.run(withJava(java, caller), Await.LIMIT);
      Await.until(() -> Files.exists(builder));
      assertThat(Files.readString(builder).contains("SECRET=")).isFalse();
    } finally {
      Files.deleteIfExists(builder);
    }
    Await.until(() -> find("building").isEmpty());
  }

  @ParameterizedTest
  @EnabledOnOs(OS.LINUX)
  @ValueSource(strings = {"sh", "bash", "busybox"})
  void lockRunGetsTheWholeEnvironment(String shell) throws Exception {
    String caller = """
        command -v $1 > /dev/null || exit 0
        mkdir tools
        if [ $1 = busybox ]; then busybox --install -s tools; set sh; PATH=$PWD/tools:$PATH; fi
        printf -v bytes "$(printf '\\\\%o' {1..255})"
        given=(PATH="$PATH" PWD="$PWD" JAVA_HOME="$JAVA_HOME" QUORATE_CACHE= a.b=prod DRY-RUN=
          "-i=it's \\$(a) \\${b}" "1=$bytes" $'l.f=\\n\\n' 'BASH_FUNC_f%%=() {  :'$'\\n}')
        [ $1 = bash ] || given+=(IFS=: OPTIND=3)
        printf '%s\\0' "${given[@]}" > given
        env -i "${given[@]}" $1 "$0" lock run > seen
        """;
    String java = "cat /proc/$$/environ";
    ChildProcess.run(withJava(java, caller, shell), Await.LIMIT);

    assumeTrue(Files.exists(directory.resolve("given")), shell + " is not installed");
    assertThat(variablesIn("seen")).containsExactlyInAnyOrderElementsOf(variablesIn("given"));
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void noValueAppearsInACommandLine() throws Exception {
    String caller = """
        mkdir tools
        printf '#!/bin/sh\\necho "$*" >> words; exec %s "$@"' $(command -v env) > tools/env
        chmod +x tools/env
        env PATH="$PWD/tools:$PATH" db.password=secret "$0" lock run
        touch words
        """;
    assertThat(ChildProcess.run(withJava("cat /proc/$$/environ", caller), Await.LIMIT))
        .contains("db.password=secret");
    assertThat(directory.resolve("words")).content().doesNotContain("secret");
  }

  private List<String> variablesIn(String file) throws IOException {
    return Stream.of(Files.readString(directory.resolve(file), ISO_8859_1).split("\0"))
        .filter(variable -> !variable.matches("(SHLVL|_)=.*"))
        .toList();
  }

  /** Returns a bash that has the script in $0, and whose Java is a script too. */
  private ProcessBuilder withJava(String java, String caller, String... arguments)
      throws IOException {
    // The utility env would take this path for a variable.
    Path home = Files.createDirectories(directory.resolve("java=25/bin")).getParent();
    Files.writeString(home.resolve("bin/java"), "#!/bin/sh\n" + java);
    Files.setPosixFilePermissions(home.resolve("bin/java"), PRIVATE);
    String script = Path.of("target/quorate").toAbsolutePath().toString();
    ProcessBuilder command = new ProcessBuilder("bash", "-c", caller, script);
    command.command().addAll(List.of(arguments));
    command.environment().put("JAVA_HOME", home.toString());
    command.environment().put("QUORATE_CACHE", directory.resolve("the cache").toString());
    command.environment().remove("XDG_CACHE_HOME");
    return command.directory(directory.toFile());
  }
}
