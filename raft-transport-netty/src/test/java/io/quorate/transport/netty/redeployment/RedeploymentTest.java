// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.redeployment;

import io.quorate.fixtures.ChildProcess;
import io.quorate.fixtures.ClassLocation;
import io.quorate.fixtures.Jvm;
import io.quorate.transport.netty.fixtures.Authority;
import io.quorate.transport.netty.fixtures.FreePorts;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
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
@Tag("thorough")
class RedeploymentTest {
  @ParameterizedTest
  @EnumSource
  void leavesNoThreadAndNoClassLoader(Container.Layout layout, @TempDir Path directory)
      throws Exception {
    Authority authority = new Authority();
    authority.issue(directory.resolve("n1"), "n1");
    authority.issue(directory.resolve("n2"), "n2");
    authority.issue(directory.resolve("client"), "quorate:client");
    Path tests = ClassLocation.of(Container.class);
    String libraries = Stream.of("jdk.module.path", "java.class.path")
        .map(property -> System.getProperty(property, ""))
        .collect(Collectors.joining(File.pathSeparator));
    ProcessBuilder jvm = Jvm.quick("-XX:SoftRefLRUPolicyMSPerMB=0")
        .classPath(tests)
        .running(
            Container.class,
            layout.name(),
            directory,
            tests,
            libraries,
            FreePorts.next(),
            FreePorts.next());
    ChildProcess.run(jvm, Duration.ofMinutes(3));
  }
}
