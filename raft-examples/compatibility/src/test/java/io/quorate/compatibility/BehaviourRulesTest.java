// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The rules by which {@link BehaviourTest} selects tests and judges their results. */
class BehaviourRulesTest {
  @TempDir
  private Path directory;

  @Test
  void selectsTheMethodsThatReachOnlyTheApi() throws Exception {
    Jars product = Jars.today().with(compile(Jars.today(), "Open", """
        public class Open { public static void run() {} static void hidden() {} }
        class Inner { public static void run() {} }
        """));
    Path tests = compile(product, "SampleTest", """
        import org.junit.jupiter.api.*;
        class SampleTest {
          @Test void direct() { Open.run(); }
          @Test void helper() { Helper.open(); }
          @Test void nothing() {}
          @Test void member() { Open.hidden(); }
          @Test void otherHelper() { Open.run(); Helper.inner(); }
          @Test void lambda() { Open.run(); Runnable task = () -> Inner.run(); }
          @Test void override() { Open.run(); new Thread() { public void run() { Inner.run(); } }; }
        }
        class Helper { static void open() { Open.run(); } static void inner() { Inner.run(); } }
        class HeirTest extends SampleTest {}
        class SetUpTest extends SampleTest { @BeforeEach void setUp() { Inner.run(); } }
        class FieldTest extends SampleTest { Object field = new Inner(); }
        """);

    assertThat(new PublicTests(tests, product, Set.of("io.quorate.Open")).select())
        .map(test -> test.substring(CodeReferences.QUORATE.length()))
        .containsExactly(
            "HeirTest#direct", "HeirTest#helper", "SampleTest#direct", "SampleTest#helper");
  }

  @Test
  void acceptsExactlyTheListedFailures() {
    var wrong =
        new WrongExpectations(List.of("# A comment", "raft-core A#lost It expects a loss."));
    List<String> passed = List.of("A#right");

    assertThat(wrong.problems("raft-core", passed, List.of("A#lost"))).isEmpty();
    assertThat(wrong.problems("raft-testing", passed, List.of("A#lost")))
        .containsExactly("A#lost fails");
    assertThat(wrong.problems("raft-core", passed, List.of()))
        .singleElement()
        .asString()
        .contains("remove it");
    assertThat(wrong.problems("raft-testing", List.of(), List.of()))
        .containsExactly("no test of raft-testing has passed");
  }

  @Test
  void anEntryNeedsAKnownModuleAndAReason() {
    for (String line : List.of("raft-core A#lost ", "raft-gone A#lost It expects a loss.")) {
      assertThatThrownBy(() -> new WrongExpectations(List.of(line))).hasMessageContaining(line);
    }
  }

  private Path compile(Jars jars, String name, String source) throws Exception {
    Path sources = Files.createDirectory(directory.resolve(name));
    Files.writeString(sources.resolve(name + ".java"), "package io.quorate;\n" + source);
    return jars.compile(sources, sources.resolve("classes"));
  }
}
