// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Await;
import io.quorate.fixtures.ChildProcess;
import io.quorate.fixtures.Jvm;
import java.io.File;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplicationAotProcessor;
import org.springframework.context.aot.AbstractAotProcessor.Settings;

/** The two steps that builds of images use: AOT processing, and a training run. */
@Tag("slow")
class ImageBuildTest {
  private static final String CLASS_PATH = System.getProperty("java.class.path");

  private static Path generate(Path directory) throws Exception {
    Path sources = directory.resolve("sources");
    Path classes = directory.resolve("classes");
    Settings settings = Settings.builder()
        .sourceOutput(sources)
        .resourceOutput(directory.resolve("resources"))
        .classOutput(classes)
        .groupId("demo")
        .artifactId("demo")
        .build();
    new SpringApplicationAotProcessor(ImageApplication.class, settings, new String[0]).process();
    List<String> javac = new ArrayList<>(List.of(
        "-proc:none",
        "-nowarn",
        "-d",
        "" + classes,
        "-cp",
        CLASS_PATH + File.pathSeparator + classes));
    try (Stream<Path> files = Files.walk(sources)) {
      files.filter(Files::isRegularFile).forEach(file -> javac.add(file.toString()));
    }
    assertThat(ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, javac.toArray(String[]::new)))
        .isZero();
    return classes;
  }

  @Test
  void generatedCodeGivesANodeAndATrainingRunNeedsNoDiskAndNoPort(@TempDir Path directory)
      throws Exception {
    Path classes = generate(directory);
    String output;
    Path temporary = Files.createDirectory(directory.resolve("tmp"));
    // A server that listened would fail.
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      ProcessBuilder jvm = Jvm.quick(
              "-Djava.io.tmpdir=" + temporary,
              "-Dspring.aot.enabled=true",
              "-Dspring.context.exit=onRefresh")
          .classPath(classes, CLASS_PATH)
          .running(
              ImageApplication.class,
              "--quorate.id=n1",
              "--quorate.cluster=${SET_ONLY_IN_PRODUCTION}",
              "--quorate.seeds=n1=127.0.0.1:" + taken.getLocalPort(),
              "--quorate.data-directory=" + temporary.resolve("data"));
      output = ChildProcess.run(jvm, Await.LIMIT);
    }
    assertThat(output).contains("generated code: true");
    assertThat(temporary).isEmptyDirectory();
  }
}
