// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Await;
import io.quorate.fixtures.ChildProcess;
import io.quorate.fixtures.ClassLocation;
import io.quorate.fixtures.Jvm;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An application that is a module starts, although it does not require {@code io.quorate.json}. */
@Tag("slow")
class ModulePathTest {
  private static final String LIBRARIES =
      "(spring-(aop|beans|context|core|expression|jcl|boot|boot-autoconfigure)|commons-logging"
          + "|micrometer-(commons|observation)|netty-[a-z-]*|protobuf-java|slf4j-api|jspecify)";

  private static final String JACKSON =
      "jackson-(annotations|core|databind|datatype-[a-z0-9]*|module-parameter-names)";

  @SuppressWarnings("InlineFormatString")
  private static final String MODULE = """
      open module app {
        requires io.quorate.spring;
        requires io.quorate.structures;
        requires io.quorate.transport.netty;
        requires java.sql;
        requires org.apache.commons.logging; // Spring's automatic modules cannot require it.
        requires spring.beans;
        requires spring.boot;
        requires spring.boot.autoconfigure;
        requires spring.context;
        requires spring.core;
        %s
      }
      """;

  @SuppressWarnings("InlineFormatString")
  private static final String APPLICATION = """
      package app;

      import io.quorate.*;
      import org.springframework.boot.*;
      import org.springframework.context.annotation.Bean;

      @SpringBootConfiguration
      @org.springframework.boot.autoconfigure.EnableAutoConfiguration
      public class App {
        record State(long[] sum) {}

        %s

        public static void main(String[] arguments) throws Exception {
          // Spring MVC asks this for each exception of a controller.
          var problem = Class.forName("io.quorate.spring.Problem").getDeclaredMethod("of", Throwable.class);
          problem.setAccessible(true);
          problem.invoke(null, new IllegalStateException());
          try (var context = SpringApplication.run(App.class, "--quorate.development=true")) {
            RaftNode<Long, Long> node = context.getBean(RaftNode.class);
            System.out.println("sum " + node.propose(5L, java.time.Duration.ofMinutes(1)).join().result());
          }
        }
      }
      """;

  @TempDir
  private Path directory;

  @Test
  void withJson() throws Exception {
    assertStarts(LIBRARIES + "|" + JACKSON, "requires io.quorate.json;", """
        static class Sum extends io.quorate.json.JsonStateMachine<State, Long, Long> {
          Sum() { super(new State(new long[1])); }
          public Long apply(Entry<Long> entry) { return state().sum[0] += entry.command(); }
        }

        @Bean Sum sum() { return new Sum(); }
        """);
  }

  @Test
  void withItsOwnCodecAndWithoutJackson() throws Exception {
    assertStarts(LIBRARIES, "", """
        @Bean StateMachine<Long, Long> echo() { return Entry::command; }
        @Bean Codec<Long> codec() { return Codec.int64(); }
        """);
  }

  private void assertStarts(String libraries, String requires, String beans) throws Exception {
    Stream<Path> own = Stream.of(
            "io.quorate.RaftNode",
            "io.quorate.json.TypedService",
            "io.quorate.structures.Structures",
            "io.quorate.transport.netty.NettyTransport")
        .map(ClassLocation::of);
    Stream<Path> others = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
        .map(Path::of)
        .filter(jar -> jar.getFileName().toString().matches("(" + libraries + ")-\\d.*"))
        .filter(jar -> !jar.toString().contains("native-epoll"));
    String path = Stream.concat(own, others)
        .map(Path::toString)
        .collect(joining(File.pathSeparator, starterJar() + File.pathSeparator, ""));
    Path module =
        Files.writeString(directory.resolve("module-info.java"), MODULE.formatted(requires));
    Path source = Files.writeString(directory.resolve("App.java"), APPLICATION.formatted(beans));
    Path classes = directory.resolve("classes");
    runTool("javac", "-proc:none", "-p", path, "-d", classes, module, source);

    ProcessBuilder jvm = Jvm.quick()
        .classPath()
        .running(List.of("-p", classes + File.pathSeparator + path, "-m", "app/app.App"))
        .directory(directory.toFile());
    assertThat(ChildProcess.run(jvm, Await.LIMIT)).contains("sum 5");
  }

  /** Only a jar can be an automatic module. This one takes the module's name from its own. */
  private Path starterJar() {
    Path jar = directory.resolve("io.quorate.spring.jar");
    runTool("jar", "cf", jar, "-C", ClassLocation.of(DefaultCodec.class), ".");
    return jar;
  }

  private static void runTool(String name, Object... arguments) {
    String[] words = Stream.of(arguments).map(Object::toString).toArray(String[]::new);
    assertThat(ToolProvider.findFirst(name).orElseThrow().run(System.out, System.err, words))
        .isZero();
  }
}
