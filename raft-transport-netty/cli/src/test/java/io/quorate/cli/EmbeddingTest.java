// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Await;
import io.quorate.fixtures.ChildProcess;
import io.quorate.fixtures.Jvm;
import java.io.File;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The command line inside an application. */
class EmbeddingTest {
  @Test
  void bringsNoSettingsForTheLogOfTheApplication() {
    assertThat(Quorate.class.getClassLoader().getResource("simplelogger.properties"))
        .isNull();
  }

  @Test
  @Tag("slow")
  void theEarlierCommandsNeedNeitherTheStructuresNorMicrometer() throws Exception {
    String jars = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
        .filter(jar -> !jar.matches(".*(structures|micrometer|prometheus).*"))
        .collect(Collectors.joining(File.pathSeparator));
    var help = Jvm.quick().classPath(jars).running(Quorate.class, "--help");
    assertThat(ChildProcess.run(help, Await.LIMIT)).contains("  status ").doesNotContain("  map  ");
  }
}
