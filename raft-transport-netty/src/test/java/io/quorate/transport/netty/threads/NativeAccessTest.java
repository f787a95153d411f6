// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.threads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.fixtures.ChildProcess;
import io.quorate.fixtures.ClassLocation;
import io.quorate.fixtures.Jvm;
import io.quorate.transport.netty.fixtures.Authority;
import io.quorate.transport.netty.fixtures.FreePorts;
import io.quorate.transport.netty.redeployment.Application;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Servers and a client with TLS cause no warning of the JVM, with and without native access. */
@Tag("slow")
@EnabledOnOs(OS.LINUX)
class NativeAccessTest {
  enum Place {
    CLASS_PATH,
    MODULE_PATH
  }

  @ParameterizedTest
  @CsvSource({
    "CLASS_PATH, , ALL-UNNAMED",
    "CLASS_PATH, ALL-UNNAMED, ",
    "MODULE_PATH, ALL-UNNAMED, io.netty.common",
    "MODULE_PATH, io.netty.common, "
  })
  @Tag("thorough")
  void usesEpollOnlyWithNativeAccess(
      Place place, String allowed, String missing, @TempDir Path directory) throws Exception {
    Authority authority = new Authority();
    authority.issue(directory.resolve("n1"), "n1");
    authority.issue(directory.resolve("n2"), "n2");
    authority.issue(directory.resolve("client"), "quorate:client");
    Jvm jvm = Jvm.quick();
    if (allowed != null) {
      jvm.options("--enable-native-access=" + allowed);
    }
    if (place == Place.MODULE_PATH) {
      String modules = System.getProperty("jdk.module.path");
      assumeTrue(modules != null, "Maven runs the tests on the module path");
      jvm.options("-p", modules, "--add-modules", "ALL-MODULE-PATH")
          .classPath(ClassLocation.of(Application.class), System.getProperty("java.class.path"));
    }

    String output = ChildProcess.run(
        jvm.running(Application.class, directory, FreePorts.next(), FreePorts.next()),
        Duration.ofMinutes(3));

    assertThat(output).contains(" INFO ").doesNotContain("WARNING:");
    if (missing == null) {
      assertThat(output).doesNotContain("uses NIO");
    } else {
      assertThat(output).contains("uses NIO", "--enable-native-access=" + missing);
    }
  }
}
