// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Await;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** Runs a program that needs a setting which a JVM reads only once. */
final class OwnJvm {
  private OwnJvm() {}

  /** Requires the exit code 0, and returns the output. */
  static String run(Class<?> main, String option, Path directory) throws Exception {
    Path output = directory.resolve("output");
    Process process = new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            option,
            "-cp",
            System.getProperty("java.class.path")
                + File.pathSeparator
                + System.getProperty("jdk.module.path", "")
                + File.pathSeparator
                + Path.of(
                    main.getProtectionDomain().getCodeSource().getLocation().toURI())
                + File.pathSeparator
                + Path.of("target", "test-classes"),
            main.getName())
        .redirectErrorStream(true)
        .redirectOutput(output.toFile())
        .start();
    try {
      boolean hasEnded = process.waitFor(Await.LIMIT.toSeconds(), TimeUnit.SECONDS);
      String text = Files.readString(output);
      assertThat(hasEnded && process.exitValue() == 0)
          .as("success of: %s", text)
          .isTrue();
      return text;
    } finally {
      process.destroyForcibly();
    }
  }
}
