// SPDX-License-Identifier: Apache-2.0
package io.quorate.projects;

import static io.quorate.projects.Project.Order.QUORATE_FIRST;
import static io.quorate.projects.Project.onClassPath;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.projects.Project.Order;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The quick start in users' projects. In each of them, three processes form a cluster, survive the
 * loss of the leader, and keep their value. The directory of a failed project stays.
 */
@Tag("slow")
class ProjectsTest {
  private static final String GRPC = "1.85.1";
  private static final String NETTY_4_1 = "4.1.141.Final";
  private static final String USES_NIO = "uses NIO instead of Netty's epoll";
  private static final String JVM_WARNING = "WARNING:";
  private static final boolean HAS_EPOLL = System.getProperty("os.name").equals("Linux");

  private static InstalledBuild build;
  private Project project;

  @BeforeAll
  static void install() throws IOException {
    build = new InstalledBuild();
  }

  @AfterAll
  static void uninstall() throws IOException {
    build.close();
  }

  @BeforeEach
  void createProject(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws IOException {
    project = new Project(build, directory);
  }

  @Test
  void plainMaven() throws Exception {
    project.build();
    // A program may rely on the libraries that Quorate brings.
    assertThat(project.jars())
        .anyMatch(jar -> jar.startsWith("netty-codec-base-4.2."))
        .anyMatch(jar -> jar.startsWith("protobuf-java-4."));
    assertThat(Failover.run(project, onClassPath("CounterServer"))).doesNotContain(JVM_WARNING);
  }

  @Test
  void springBoot() throws Exception {
    String version = System.getProperty("spring-boot.version");
    project.useSpringBoot(version).build();
    assertThat(Failover.run(
            project, List.of("--enable-native-access=ALL-UNNAMED", "-jar", "target/counter-1.jar")))
        .contains("(v" + version + ")", "Started SpringMain")
        .doesNotContain(USES_NIO, JVM_WARNING);
  }

  @ParameterizedTest
  @EnumSource
  @Tag("nightly")
  void besideGrpc(Order order) throws Exception {
    project
        .dependOn(
            order,
            "io.grpc:grpc-netty:" + GRPC,
            "io.grpc:grpc-protobuf:" + GRPC,
            "io.grpc:grpc-stub:" + GRPC,
            "io.grpc:grpc-services:" + GRPC)
        .add("GrpcMain.java")
        .build();
    assertThat(project.jars())
        .anyMatch(
            jar -> jar.startsWith("protobuf-java-" + (order == QUORATE_FIRST ? "4." : "3.25.")));
    assertThat(Failover.run(project, onClassPath("GrpcMain")))
        .contains("gRPC before: SERVING", "gRPC after: SERVING");
  }

  @ParameterizedTest
  @EnumSource
  @Tag("nightly")
  void besideVertx(Order order) throws Exception {
    project.dependOn(order, "io.vertx:vertx-core:5.2.3").add("VertxMain.java").build();
    assertThat(Failover.run(project, onClassPath("VertxMain")))
        .contains("Vert.x before: pong", "Vert.x after: pong");
  }

  @Test
  void onTheModulePath() throws Exception {
    project.add("module-info.java").build();
    String processor = System.getProperty("os.arch").equals("aarch64") ? "aarch_64" : "x86_64";
    String output = Failover.run(
        project, onModulePath("--add-modules", "io.netty.transport.epoll.linux." + processor));
    assertThat(output).doesNotContain(USES_NIO, JVM_WARNING);

    try (Server withoutOption = new Server(project, onModulePath(), "n1")) {
      assertThat(withoutOption.finish()).as("%s", withoutOption.output()).isZero();
      assertThat(withoutOption.output().contains("add --add-modules")).isEqualTo(HAS_EPOLL);
    }
  }

  private static List<String> onModulePath(String... options) {
    List<String> arguments = new ArrayList<>(List.of(options));
    arguments.addAll(List.of(
        "--enable-native-access=io.netty.common",
        "-p",
        "target/counter-1.jar" + File.pathSeparator + "target/dependency",
        "-m",
        "com.example/com.example.CounterServer"));
    return arguments;
  }

  @ParameterizedTest
  @CsvSource({
    "io.netty:netty-buffer:" + NETTY_4_1 + ", netty-buffer " + NETTY_4_1 + ", Netty 4.2",
    "com.google.protobuf:protobuf-java:3.21.12, protobuf-java 3.21.12, protobuf-java 3.25",
    "com.google.protobuf:protobuf-java:4.26.1, protobuf-java 4.26.1, protobuf-java 3.25"
  })
  @Tag("nightly")
  void aVersionThatCannotWorkIsNamed(String dependency, String found, String supported)
      throws Exception {
    project.dependOn(QUORATE_FIRST, dependency).build();
    try (Server server = new Server(project, onClassPath("CounterServer"), "n1")) {
      assertThat(server.finish()).isNotZero();
      assertThat(server.output())
          .contains("Quorate cannot run with", found, "supports " + supported);
    }
  }
}
