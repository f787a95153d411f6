// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.runtime.hook.Rules;
import io.quorate.runtime.hook.StateMachineHooks;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import org.junit.jupiter.api.Test;

/** Under the rules of preview 9, a command has the effect and the answer that it had there. */
class OldRulesTest {
  private static final TypedService<Post> SERVICE =
      TypedService.of(Post::new, Command.class, Question.class);

  private final BareReplica<Post> replica = new BareReplica<>(SERVICE, Rules.PREVIEW_9);

  static final class Post {
    final HashMap<String, Integer> stamps = new HashMap<>();
    final ConcurrentSkipListMap<Integer, String> boxes = new ConcurrentSkipListMap<>();
  }

  static class Parcel {
    String to = "ann";
  }

  static final class Insured extends Parcel {
    int value = 500;
  }

  static final class Marked extends Parcel {}

  record Delivery(TreeSet<String> streets, List<Parcel> parcels) {}

  sealed interface Command<R> extends TypedCommand<Post, R> {}

  sealed interface Question<R> extends TypedQuery<Post, R> {}

  record Show() implements Question<String> {
    @Override
    public String answer(Post post) {
      return post.stamps + " " + post.boxes;
    }
  }

  record Send(boolean isInsured) implements Command<Parcel> {
    @Override
    public Parcel apply(Post post, CommandContext context) {
      post.stamps.merge("sent", 1, Integer::sum);
      return isInsured ? new Insured() : new Marked();
    }
  }

  record Deliver(boolean isInsured) implements Command<Delivery> {
    @Override
    public Delivery apply(Post post, CommandContext context) {
      var streets = new TreeSet<String>(Comparator.reverseOrder());
      streets.addAll(List.of("a", "b"));
      return new Delivery(streets, List.of(new Marked(), isInsured ? new Insured() : new Parcel()));
    }
  }

  record Renumber(boolean fails) implements Command<Boolean> {
    @Override
    public Boolean apply(Post post, CommandContext context) {
      post.boxes.putAll(Map.of(1, "a", 2, "b"));
      for (int number : post.boxes.keySet()) {
        if (number < 10) {
          post.boxes.put(number + 10, post.boxes.remove(number));
        }
      }
      if (fails) {
        throw new IllegalStateException();
      }
      return post.stamps.getClass() == HashMap.class;
    }
  }

  @Test
  void aResultIsWithheldIfItWouldLoseAField() {
    assertThat(replica.apply(new Send(true))).isEqualTo("?");
    assertThat(replica.apply(new Deliver(true))).isEqualTo("?");
    assertThat(replica.ask(new Show())).contains("sent=1");
  }

  @Test
  void aResultArrivesWithLesserChanges() {
    assertThat(replica.apply(new Send(false))).isEqualTo("{\"to\":\"ann\"}");
    assertThat(replica.apply(new Deliver(false))).contains("[\"b\",\"a\"]");
  }

  @Test
  void anExceptionStopsTheServerOnlyInAReplayThatHasSavedNothing() {
    StateMachineHooks.useReplayEnd(replica.machine, 1);
    for (long index : new long[] {1, 2}) {
      StateMachineHooks.beforeEntry(replica.machine, index, 1);
      assertThat(replica.after(1).outcomeOf(new Renumber(true))).startsWith("failed");
      assertThat(replica.machine.isFaultOfServer(new IllegalStateException()))
          .isEqualTo(index == 1);
    }
  }

  @Test
  void theStateConsistsOfPlainObjectsAndAnExceptionLeavesNoChange() {
    assertThat(replica.outcomeOf(new Renumber(true))).startsWith("failed");
    assertThat(replica.ask(new Show())).isEqualTo("\"{} {}\"");

    assertThat(replica.apply(new Renumber(false))).isEqualTo("true");
    assertThat(replica.ask(new Show())).isEqualTo("\"{} {11=a, 12=b}\"");
  }
}
