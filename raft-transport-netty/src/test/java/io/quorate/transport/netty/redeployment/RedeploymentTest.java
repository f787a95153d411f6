// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.redeployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.transport.netty.fixtures.Authority;
import io.quorate.transport.netty.fixtures.FreePorts;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * An application that is deployed twice in one JVM. The JVM is a new one, because many leaks only
 * hit the application that is the first to use a class.
 */
@Tag("slow")
class RedeploymentTest {
  @ParameterizedTest
  @EnumSource
  void leavesNoThreadAndNoClassLoader(Container.Layout layout, @TempDir Path directory)
      throws Exception {
    Authority authority = new Authority();
    authority.issue(directory.resolve("n1"), "n1");
    authority.issue(directory.resolve("n2"), "n2");
    authority.issue(directory.resolve("client"), "quorate:client");
    String tests = Path.of(
            Container.class.getProtectionDomain().getCodeSource().getLocation().toURI())
        .toString();
    String libraries = Stream.of("jdk.module.path", "java.class.path")
        .map(property -> System.getProperty(property, ""))
        .collect(Collectors.joining(File.pathSeparator));
    Path output = directory.resolve("output");

    Process jvm = new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-XX:SoftRefLRUPolicyMSPerMB=0",
            "-cp",
            tests,
            Container.class.getName(),
            layout.name(),
            directory.toString(),
            tests,
            libraries,
            FreePorts.next().toString(),
            FreePorts.next().toString())
        .redirectErrorStream(true)
        .redirectOutput(output.toFile())
        .start();
    try {
      assertThat(jvm.waitFor(3, TimeUnit.MINUTES)).as("the other JVM ends").isTrue();
      assertThat(jvm.exitValue()).as("%s", Files.readString(output)).isZero();
    } finally {
      jvm.destroyForcibly();
    }
  }
}
