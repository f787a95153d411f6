// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Await;
import io.quorate.fixtures.ChildProcess;
import io.quorate.fixtures.Jvm;
import io.quorate.fixtures.Steady;
import io.quorate.memory.MemoryNetwork;
import io.quorate.model.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The limit of nesting holds in a JVM that interprets all code, and so has the largest frames. */
@Tag("slow")
class DeepStateTest {
  sealed interface History {}

  record Created() implements History {}

  record Edited(int number, History before) implements History {}

  static final class Page {
    History history = new Created();

    int edits() {
      return history instanceof Edited last ? last.number() : 0;
    }

    /** Adds edits, takes a snapshot, and prints the outcome. */
    public static void main(String[] arguments) throws IOException {
      NodeId self = NodeId.of("a");
      var machine = TypedService.of(Page::new, Command.class, Question.class).newStateMachine();
      try (var node = machine
          .nodeBuilder()
          .transport(new MemoryNetwork().transport(self))
          .dataDirectory(Path.of(arguments[0]))
          .config(Steady.ALONE)
          .seeds(Map.of(self, "a"))
          .start()) {
        System.out.println(machine
            .caller(node)
            .call(new Edit(Integer.parseInt(arguments[1])))
            .handle((_, e) -> "" + e)
            .join());
        String outcome =
            node.snapshot().handle((taken, e) -> e == null ? "taken" : "" + e).join();
        System.out.println(machine.caller(node).query(new Edits()).join() + " edits: " + outcome);
      }
    }
  }

  sealed interface Command extends TypedCommand<Page, Void> {}

  sealed interface Question extends TypedQuery<Page, Integer> {}

  record Edit(int times) implements Command {
    @Override
    public Void apply(Page page, CommandContext context) {
      for (int i = 0; i < times; i++) {
        page.history = new Edited(page.edits() + 1, page.history);
      }
      return null;
    }
  }

  record Edits() implements Question {
    @Override
    public Integer answer(Page page) {
      return page.edits();
    }
  }

  @Test
  @Tag("thorough")
  void aThousandLevelsAreCheckedAndRestoredAndMoreFailTheirCommand(@TempDir Path data)
      throws Exception {
    // The page and its creation are two further levels.
    assertThat(edit(data, 998)).contains("998 edits: taken");
    assertThat(edit(data, 1)).contains("Page.history", "more than 1000 levels", "998 edits: taken");
  }

  private static String edit(Path data, int times) throws Exception {
    return ChildProcess.run(
        Jvm.with("-Xint", "-Xss1m", "-XX:+UseSerialGC").running(Page.class, data, times),
        Await.LIMIT);
  }
}
