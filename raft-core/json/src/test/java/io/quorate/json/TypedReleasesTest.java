// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Await;
import io.quorate.fixtures.ChildProcess;
import io.quorate.fixtures.Jvm;
import io.quorate.rehearsal.Rehearsal;
import io.quorate.rehearsal.RehearsalProblem;
import io.quorate.rehearsal.RehearsalReport;
import io.quorate.rehearsal.Release;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rehearses later releases of a typed service, and follows docs/operate/upgrades.md. */
@Tag("slow")
class TypedReleasesTest {
  private static final String LIBRARIES = Libraries.with("io.quorate.transport.netty.RaftClient");

  /** Its server takes each argument as the name of a command, or as the order for a snapshot. */
  private static final String APP = """
      import io.quorate.json.*;
      import io.quorate.model.*;

      public class App {
        long count;
        enum Mode { SLOW, FAST }
        record Total(long count) {}
        sealed interface Command extends TypedCommand<App, Total> {}
        sealed interface Question extends TypedQuery<App, Long> {}
        record Count() implements Question { public Long answer(App app) { return app.count; } }
        record Add(Mode mode, int extra) implements Command {
          public Total apply(App app, CommandContext context) { return new Total(++app.count); }
        }
        /* more */

        static TypedStateMachine<App> machine() {
          return TypedService.of(App::new, Command.class, Question.class).withRemoteClients().newStateMachine();
        }

        public static void main(String[] words) throws Exception {
          var machine = machine();
          var codec = machine.service().commandCodec();
          var self = NodeId.of("a");
          var data = java.nio.file.Path.of(words[0]);
          var builder = io.quorate.RaftNode.builder(machine, codec);
          try (var node = (java.nio.file.Files.exists(data) ? builder.restart() : builder.bootstrap(java.util.List.of(self)))
              .transport(new io.quorate.memory.MemoryNetwork().transport(self))
              .dataDirectory(data)
              .start()) {
            node.campaign();
            for (String word : java.util.List.of(words).subList(1, words.length)) {
              if (word.equals("snapshot")) {
                node.snapshot().join();
                continue;
              }
              var command = (Command) Class.forName("App$" + word).getDeclaredConstructors()[0]
                  .newInstance(word.equals("Add") ? new Object[] {Mode.SLOW, 0} : new Object[0]);
              System.out.println(node.propose(command).handle((done, e) -> e == null ? done.result().toUtf8() : e).join());
            }
          }
        }
      }
      """;

  private static final String RESET = """
      record Reset() implements Command {
        public Total apply(App app, CommandContext context) { return new Total(app.count = 0); }
      }
      """;

  private static final String RETIRED = RESET.replace(
      "Command {",
      "Command { public void validate() { throw new IllegalArgumentException(\"retired\"); }");

  private static final String MORE = "/* more */";

  @TempDir
  @SuppressWarnings("NullAway.Init") // JUnit sets it.
  static Path temp;

  private static String first = "";

  @BeforeAll
  static void runFirstRelease() throws Exception {
    first = compile(APP.replace(MORE, RESET));
    serve(first, "data", "Add", "Add");
  }

  private static String compile(String source) throws IOException {
    Path classes = Files.createTempDirectory(temp, "release");
    String file = Files.writeString(classes.resolve("App.java"), source).toString();
    String[] arguments = {"-proc:none", "-nowarn", "-cp", LIBRARIES, file};
    assertThat(ToolProvider.findFirst("javac").orElseThrow().run(System.out, System.err, arguments))
        .isZero();
    return classes + File.pathSeparator + LIBRARIES;
  }

  private static String serve(String release, String data, String... commands) throws Exception {
    List<String> words = Stream.concat(
            Stream.of("-cp", release, "App", temp.resolve(data).toString()), Stream.of(commands))
        .toList();
    return ChildProcess.run(Jvm.quick().classPath().running(words), Await.LIMIT);
  }

  private static RehearsalReport rehearse(String data, String old, String next) throws IOException {
    return Rehearsal.of(temp.resolve(data))
        .checkpoints(1)
        .checkpointTime(Duration.ZERO)
        .run(release(old), release(next));
  }

  private static Release release(String classPath) {
    return Release.of(classPath)
        .stateMachine("App#machine")
        .jvmOptions("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx128m");
  }

  @Test
  @Tag("thorough")
  void aRemovalIsAProblemWithRemoteClients() throws IOException {
    String next = compile(APP.replace(", FAST", "").replace(", int extra", ""));

    assertThat(rehearse("data", first, next).problems()).singleElement().satisfies(problem -> {
      assertThat(problem.kind()).isEqualTo(RehearsalProblem.REMOVED_COMMAND);
      assertThat(problem.reason())
          .contains("lacks Add.mode.FAST, Add.extra, Reset, which", "in two releases");
    });
    assertThat(Files.readString(Path.of("../../docs/operate/upgrades.md")))
        .contains("# Remove a command\n");
  }

  @Test
  @Tag("thorough")
  void aRemovalIsANoteWithoutRemoteClients() throws IOException {
    String local = APP.replace(".withRemoteClients()", "");
    String unusual = RESET.replace("Reset()", "Import(java.net.URI from)");
    String old = compile(local.replace(MORE, RESET + unusual));

    assertThat(rehearse("data", old, compile(local)).requireSame().notes())
        .anyMatch(note -> note.contains("lacks Reset, which the old release still accepts"))
        .anyMatch(note -> note.contains("lacks Import, and the rehearsal could not make up"));
  }

  @Test
  void aRollbackRemovesNothingThatCouldSucceed() throws IOException {
    String second = compile(APP.replace(MORE, "@Since(2) " + RESET));

    assertThat(rehearse("data", second, compile(APP)).problems())
        .noneMatch(problem -> problem.kind().equals(RehearsalProblem.REMOVED_COMMAND));
  }

  @Test
  @Tag("thorough")
  void aMarkedPartDoesNotHideTheRemovalOfItsCommand() throws IOException {
    String commands = RESET.replace("Reset()", "Reset(@Since(2) int delay)")
        + RESET.replace("Reset()", "Shift(Gear from, Gear to)")
        + RESET.replace("Reset()", "Pay(java.util.List<Means> means)")
        + "enum Gear { @Since(2) AUTO, LOW }"
        + "sealed interface Means permits Card, Cash {}"
        + "@Since(2) record Card() implements Means {}"
        + "record Cash() implements Means {}";

    assertThat(
            rehearse("data", compile(APP.replace(MORE, commands)), compile(APP)).problems())
        .filteredOn(problem -> problem.kind().equals(RehearsalProblem.REMOVED_COMMAND))
        .anyMatch(problem -> problem.reason().contains("lacks Reset, Shift, Pay, which"));
  }

  @Test
  @Tag("thorough")
  void aCommandThatNeedsItsMarkedFieldIsTestedWithIt() throws IOException {
    String command = RESET
        .replace("Reset()", "Move(@Since(2) String from, @Since(2) String to)")
        .replace("Command {", "Command { public void validate() { from.concat(to); }");
    String second = compile(APP.replace(MORE, RESET + command));
    String third = compile(APP.replace(MORE, RESET.replace("Reset()", "Reset(@Since(2) int n)")));

    rehearse("data", first, second).requireSame();
    assertThat(rehearse("data", second, third).problems())
        .anyMatch(problem -> problem.reason().contains("lacks Move, which"));
  }

  @Test
  @Tag("thorough")
  void newCommandsWithOneSimpleNameAreBothTested() throws IOException {
    String create = RESET.replace("Reset", "Create");
    String commands = "interface Orders { @Since(2) " + create + " }"
        + "interface Users { @com.fasterxml.jackson.annotation.JsonTypeName(\"User\") " + create
        + " }";

    assertThat(rehearse("data", first, compile(APP.replace(MORE, RESET + commands)))
            .problems())
        .anyMatch(problem -> problem.kind().equals(RehearsalProblem.NEW_COMMAND));
  }

  @Test
  @Tag("thorough")
  void anotherNameInJavaIsNoRemoval() throws IOException {
    String renamed = "@com.fasterxml.jackson.annotation.JsonTypeName(\"Reset\") "
        + RESET.replace("Reset", "Clear");

    assertThat(rehearse("data", first, compile(APP.replace(MORE, renamed))).problems())
        .noneMatch(problem -> problem.kind().equals(RehearsalProblem.REMOVED_COMMAND));
  }

  @Test
  @Tag("thorough")
  void twoReleasesRemoveACommandThatTheLogContains() throws Exception {
    serve(first, "used", "Add", "Reset", "Add");
    String refusing = compile(APP.replace(MORE, RETIRED));
    rehearse("used", first, refusing).requireSame();
    assertThat(serve(refusing, "used", "Reset", "Add", "snapshot", "Add"))
        .containsSubsequence("retired", "{\"count\":2}", "{\"count\":3}");

    String without = compile(APP);
    assertThat(rehearse("data", refusing, without).requireSame().notes()).isEmpty();
    assertThat(rehearse("used", refusing, without).problems())
        .as("the log still reaches back to the command")
        .anyMatch(problem -> problem.command().equals("Reset[]"));
    assertThat(serve(without, "used", "Add")).contains("{\"count\":4}");
  }

  @Test
  @Tag("thorough")
  void resultsAreShownAsJson() throws IOException {
    String refusing = APP.replace(MORE, RESET)
        .replace("return new Total(++app.count);", "throw new RefusedException(\"sold out\");");

    RehearsalProblem problem =
        rehearse("data", first, compile(refusing)).problems().get(0);
    assertThat(problem.expected()).isEqualTo("{\"count\":1}");
    assertThat(problem.actual()).isEqualTo("refused: sold out");
    assertThat(problem.reason()).contains("context.version()").doesNotContain("entry.version()");
  }

  @Test
  void aNewCommandNeedsItsMark() throws IOException {
    String next = compile(APP.replace(MORE, RESET + RESET.replace("Reset", "Clear")));

    assertThat(rehearse("data", first, next).toString())
        .contains("Clear is new", "the mark @Since is missing")
        .doesNotContain("entry.version()", "0x");
  }
}
