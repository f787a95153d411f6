// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Await;
import io.quorate.fixtures.ChildProcess;
import io.quorate.fixtures.Jvm;
import java.io.File;
import java.lang.module.FindException;
import java.lang.module.ModuleFinder;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The command line inside an application. */
class EmbeddingTest {
  /** The modules that the program needs. */
  private static final String MODULES = "quorate.cli|io.quorate|io.quorate.transport.netty"
      + "|io.quorate.rehearsal|io.quorate.structures"
      + "|com.fasterxml.jackson.core|info.picocli|org.slf4j|com.google.protobuf|io.netty.*";

  @Test
  void bringsNoSettingsForTheLogOfTheApplication() {
    assertThat(Quorate.class.getClassLoader().getResource("simplelogger.properties"))
        .isNull();
  }

  @Test
  @Tag("slow")
  void theProgramNeedsNoMicrometer() throws Exception {
    String jars = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
        .filter(jar -> !jar.matches(".*(micrometer|prometheus).*"))
        .collect(Collectors.joining(File.pathSeparator));
    var help = Jvm.quick().classPath(jars).running(Quorate.class, "--help");
    assertThat(ChildProcess.run(help, Await.LIMIT)).contains("  status ", "  map  ");
  }

  @Test
  @Tag("slow")
  void runsOnTheModulePath() throws Exception {
    assertThat(runModule(MODULES, "map", "get", "--help")).contains("quorate map get");
  }

  /** Runs the program from those parts of the class path whose modules match the pattern. */
  private static String runModule(String modules, String... arguments) throws Exception {
    String path = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
        .filter(part -> hasModule(Path.of(part), modules))
        .collect(Collectors.joining(File.pathSeparator));
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    var command = new ProcessBuilder(java, "-p", path, "-m", "quorate.cli/io.quorate.cli.Quorate");
    command.command().addAll(List.of(arguments));
    return ChildProcess.run(command, Await.LIMIT);
  }

  private static boolean hasModule(Path part, String pattern) {
    try {
      return ModuleFinder.of(part).findAll().stream()
          .anyMatch(module -> module.descriptor().name().matches(pattern));
    } catch (FindException _) {
      return false; // Some libraries of the tests cannot be modules.
    }
  }
}
