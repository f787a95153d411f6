// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.libraries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The check of the versions. The module raft-examples/projects tests it with the real jars. */
class LibrariesTest {
  private static final String NEW = "4.2.7.Final";
  private static final String OLD = "4.1.128.Final";

  private static final boolean PLAIN = false;
  private static final boolean TLS = true;

  /** Returns libraries in which all jars of Netty but one have the same version. */
  private static Libraries libraries(String netty, String artifact, String version) {
    Map<String, String> versions = new HashMap<>();
    for (String jar : new String[] {
      JarVersions.COMMON,
      JarVersions.BUFFER,
      JarVersions.TRANSPORT,
      JarVersions.HANDLER,
      JarVersions.EPOLL,
      JarVersions.NATIVE_EPOLL
    }) {
      versions.put(jar, netty);
    }
    versions.put(artifact, version);
    return new Libraries(versions);
  }

  @ParameterizedTest
  @CsvSource({
    "4.2.0.Final, 3.25.0",
    "4.2.0.RC1, 4.27.4",
    "4.2.7.Final-redhat-00001, 4.28.0.RC1",
    "4.2.21.Final, 4.36.2"
  })
  void startsWithSupportedVersions(String netty, String protobuf) throws IOException {
    Libraries libraries = libraries(netty, JarVersions.PROTOBUF, protobuf);
    assertThat(libraries.<String>start(PLAIN, () -> "started")).isEqualTo("started");
    assertThat(libraries.whyEpollDoesNotFit()).isNull();
  }

  @ParameterizedTest
  @CsvSource({
    "4.1.141.Final, netty-common, 4.1.141.Final, Netty 4.2",
    "5.0.0.Alpha2, netty-common, 5.0.0.Alpha2, Netty 4.2",
    "4.2.7.Final, netty-common, 4.1.128.Final, Netty 4.2",
    "4.2.7.Final, protobuf-java, 3.24.4, protobuf-java 3.25",
    "4.2.7.Final, protobuf-java, 4.26.0, protobuf-java 3.25",
    "4.2.7.Final, protobuf-java, 4.27.3, protobuf-java 3.25"
  })
  void namesTheVersionFoundAndThoseSupported(
      String netty, String artifact, String version, String supported) {
    assertThatIOException()
        .isThrownBy(() -> libraries(netty, artifact, version).start(PLAIN, () -> "started"))
        .withMessageContainingAll(artifact + " " + version, "It supports " + supported);
  }

  @Test
  void theVersionOfTheHandlerMattersOnlyForTls() throws IOException {
    Libraries mixture = libraries(NEW, JarVersions.HANDLER, OLD);
    assertThat(mixture.<String>start(PLAIN, () -> "started")).isEqualTo("started");

    assertThatIOException()
        .isThrownBy(() -> mixture.start(TLS, () -> "started"))
        .withMessageContainingAll("netty-transport " + NEW, "netty-handler " + OLD);
  }

  @Test
  void aMissingMethodIsExplainedAlsoIfTheVersionsAreUnknown() {
    assertThatIOException()
        .isThrownBy(() -> new Libraries(Map.of()).start(PLAIN, () -> {
          throw new NoSuchMethodError("planned");
        }))
        .withMessageContainingAll("unknown version", "It supports Netty 4.2", "planned");
  }

  @Test
  void epollNeedsTheSameVersionAsTheRest() {
    assertThat(libraries(NEW, JarVersions.EPOLL, OLD).whyEpollDoesNotFit())
        .contains("netty-transport-classes-epoll " + OLD);
    assertThat(libraries(NEW, JarVersions.NATIVE_EPOLL, "4.2.8.Final").whyEpollDoesNotFit())
        .contains("netty-transport-native-epoll 4.2.8.Final");
  }

  @Test
  void theVersionComesFromThePlaceOfTheClasses(@TempDir Path directory) throws IOException {
    URL[] path = {
      place(directory.resolve("shaded"), "shaded/io/netty/util/NetUtil.class", "4.1.1.Final"),
      place(directory.resolve("used"), "io/netty/util/NetUtil.class", NEW),
      place(directory.resolve("hidden"), "io/netty/util/NetUtil.class", OLD)
    };
    try (URLClassLoader loader = new URLClassLoader(path, null)) {
      assertThat(JarVersions.in(loader)).isEqualTo(Map.of("netty-common", NEW));
    }
  }

  private static URL place(Path root, String member, String version) throws IOException {
    Files.createDirectories(root.resolve(member).getParent());
    Files.createFile(root.resolve(member));
    Files.writeString(
        Files.createDirectories(root.resolve("META-INF")).resolve("io.netty.versions.properties"),
        "netty-common.version=" + version);
    return root.toUri().toURL();
  }

  @Test
  void findsTheVersionsOfTheRealJars() {
    String netty = System.getProperty("expected.netty");
    assumeTrue(netty != null, "Maven names the versions");
    assertThat(JarVersions.in(Libraries.class.getClassLoader()))
        .containsEntry(JarVersions.COMMON, netty)
        .containsEntry(JarVersions.HANDLER, netty)
        .containsEntry(JarVersions.PROTOBUF, System.getProperty("expected.protobuf"));
  }
}
