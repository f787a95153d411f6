// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Await;
import io.quorate.fixtures.ChildProcess;
import io.quorate.fixtures.Jvm;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compiles and runs an application that is a module. */
@Tag("slow")
class ModulePathTest {
  private static final String LIBRARIES = Libraries.with(
      "io.quorate.testing.TestCluster",
      "io.quorate.rehearsal.Rehearsal",
      "org.jspecify.annotations.Nullable");

  private static final String SHOP = """
      package shop;

      import com.fasterxml.jackson.annotation.JsonProperty;
      import io.quorate.Entry;
      import io.quorate.json.*;
      import io.quorate.testing.TestCluster;
      import java.util.TreeMap;

      public class Shop extends JsonStateMachine<Shop.State, Shop.Sell, Integer> {
        public record Sell(@JsonProperty("what") String item, @OmitIfUnused int discount) {}
        public record State(TreeMap<String, Integer> sold) {}

        Shop() { super(new State(new TreeMap<>())); }

        public Integer apply(Entry<Sell> entry) {
          return state().sold().merge(entry.command().item(), 1, Integer::sum);
        }

        public long digest() { return digestOfState(); }

        sealed interface Command extends TypedCommand<State, Integer> {}
        sealed interface Question extends TypedQuery<State, Integer> {}
        record Add(String item, @Since(2) int more) implements Command {
          public Integer apply(State state, CommandContext context) { return state.sold.merge(item, 1 + more, Integer::sum); }
        }
        record Size() implements Question {
          public Integer answer(State state) { return state.sold.size(); }
        }

        static String typed() {
          var service = TypedService.of(() -> new State(new TreeMap<>()), Command.class, Question.class);
          try (var cluster = TestCluster.start(3, 1, service::newStateMachine, service.commandCodec())) {
            var caller = cluster.stateMachine(cluster.leader()).caller(cluster.node(cluster.leader()));
            return "typed " + caller.call(new Add("tea", 4)).join() + " " + caller.query(new Size()).join() + " " + cluster.checkStateMachine();
          }
        }

        public static void main(String[] arguments) {
          try {
            new Shop();
          } catch (IllegalArgumentException e) {
            System.out.println(e.getMessage());
            return;
          }
          System.out.println(typed());
          var codec = JsonCodec.of(Sell.class);
          try (var cluster = TestCluster.start(3, 1, Shop::new, codec)) {
            cluster.propose(new Sell("tea", 0));
            long digest = cluster.read(Shop::digest);
            System.out.println(codec.encode(new Sell("tea", 0)).toUtf8() + " " + cluster.checkStateMachine() + " " + digest);
          }
        }
      }
      """;

  @TempDir
  private Path directory;

  @Test
  @DisplayName(
      "a package that is open only to Jackson gives the bytes and digests of the class path")
  @Tag("thorough")
  void open() throws Exception {
    String path = compile("opens shop to com.fasterxml.jackson.databind;");
    String onClassPath = run("-cp", path, "shop.Shop");
    assertThat(onClassPath).contains("{\"what\":\"tea\"} [] ", "typed 5 1 []");
    assertThat(run("-p", path, "-m", "shop/shop.Shop")).isEqualTo(onClassPath);
  }

  @Test
  @DisplayName("a state in a closed package is refused at the start, with the line to add")
  void closed() throws Exception {
    assertThat(run("-p", compile("exports shop;"), "-m", "shop/shop.Shop"))
        .contains("Add \"opens shop to com.fasterxml.jackson.databind;\" to the module shop");
  }

  /** Returns the path with the application and its libraries. */
  private String compile(String access) throws Exception {
    Path module = Files.writeString(
        directory.resolve("module-info.java"),
        "module shop { requires io.quorate.json; requires io.quorate.testing; " + access + " }");
    Path shop = Files.writeString(directory.resolve("Shop.java"), SHOP);
    String classes = directory.resolve("classes").toString();
    String[] arguments = {"-p", LIBRARIES, "-d", classes, module.toString(), shop.toString()};
    assertThat(ToolProvider.findFirst("javac").orElseThrow().run(System.out, System.err, arguments))
        .isZero();
    return classes + File.pathSeparator + LIBRARIES;
  }

  private static String run(String... words) throws Exception {
    return ChildProcess.run(Jvm.quick().classPath().running(List.of(words)), Await.LIMIT);
  }
}
