// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.read;

import static java.util.concurrent.TimeUnit.MICROSECONDS;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.ReadConsistency;
import io.quorate.TimedStateMachine;
import io.quorate.WatchKeys;
import io.quorate.client.ClientRequest;
import io.quorate.client.ClientRequest.Ask;
import io.quorate.client.ClientResponse;
import io.quorate.client.WatchTimeoutField;
import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.runtime.SteppedNode;
import io.quorate.runtime.apply.ClientAccess;
import io.quorate.runtime.remote.ClientRequestRouter;
import io.quorate.runtime.remote.ServedNode;
import io.quorate.spi.ClientRole;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WatchKeysTest {
  private final Words words = new Words();
  private final SteppedNode node = new SteppedNode(Codec.utf8(), words).leading();

  /** The first key of each run of a condition. */
  private final List<String> looks = new ArrayList<>();

  /** A set of words, each of which is a key. A timer adds the word "late". */
  private static final class Words implements TimedStateMachine<String, String> {
    final Set<String> present = new HashSet<>();
    private @Nullable Instant deadline;

    @Override
    public String apply(Entry<String> entry) {
      String word = entry.command();
      WatchKeys.changed(word);
      if (word.equals("bad")) {
        throw new IllegalArgumentException(word);
      }
      if (word.equals("timer")) {
        deadline = entry.time().plusSeconds(1);
      }
      present.add(word);
      return word;
    }

    @Override
    public @Nullable Instant nextDeadline() {
      return deadline;
    }

    @Override
    public void onTime(Instant now) {
      deadline = null;
      present.add("late");
      WatchKeys.changed("late");
    }
  }

  private CompletableFuture<?> watch(Supplier<Optional<String>> condition) {
    CompletableFuture<?> watch = node.node.readWhen(condition, Duration.ofHours(1));
    node.workers.runAll();
    return watch;
  }

  /** Waits for any of these words. */
  private CompletableFuture<?> watch(String... keys) {
    return watch(() -> {
      looks.add(keys[0]);
      List.of(keys).forEach(WatchKeys::waitFor);
      return List.of(keys).stream().filter(words.present::contains).findFirst();
    });
  }

  private void apply(String word) {
    node.propose(word);
    node.workers.pass(MILLISECONDS.toNanos(1));
  }

  @Test
  @DisplayName("a change runs only the conditions that wait for its key")
  void onlyItsKey() {
    var a = watch("a", "a");
    var b = watch("b");
    var alsoB = watch("b");
    looks.clear();
    apply("c");
    apply("b");
    assertThat(looks).containsExactly("b", "b");
    assertThat(List.of(b, alsoB)).allMatch(CompletableFuture::isDone);
    assertThat(a).isNotDone();
  }

  @Test
  @DisplayName("a condition with no key, or with several, runs after every change")
  void withoutOneKey() {
    var _ = watch("other");
    var none = watch(() -> Optional.of("a").filter(words.present::contains));
    var first = watch("a", "b");
    var last = watch("b", "a");
    var between = watch("b", "a", "b");
    apply("a");
    assertThat(List.of(none, first, last, between)).allMatch(CompletableFuture::isDone);
  }

  @Test
  @DisplayName("each run of a condition may wait for another key")
  void changingKey() {
    var both = watch(() -> {
      WatchKeys.waitFor(words.present.contains("a") ? "b" : "a");
      return Optional.of("b").filter(words.present::contains);
    });
    apply("a");
    assertThat(both).isNotDone();
    apply("b");
    assertThat(both).isDone();
  }

  @Test
  @DisplayName("two keys with the same hash both get their changes")
  void sameHash() {
    var first = watch("Aa");
    var second = watch("BB");
    apply("Aa");
    assertThat(first).isDone();
    assertThat(second).isNotDone();
    apply("BB");
    assertThat(second).isDone();
  }

  @Test
  @DisplayName("a timer wakes the watches of its keys")
  void timer() {
    var late = watch("late");
    apply("timer");
    assertThat(late).isNotDone();
    node.workers.pass(SECONDS.toNanos(2));
    assertThat(late).isDone();
  }

  @Test
  @DisplayName("the keys before and after a failed command wake their watches")
  void failedCommand() {
    List<CompletableFuture<?>> watches = List.of(watch("before"), watch("bad"), watch("after"));
    List.of("before", "bad", "after").forEach(node::propose);
    node.workers.pass(SECONDS.toNanos(1));
    assertThat(watches).extracting(CompletableFuture::isDone).containsExactly(true, false, true);
  }

  @Test
  @DisplayName("the removal of cancelled watches keeps the others")
  void cleanup() {
    var kept = watch("a");
    for (int i = 0; i < 2100; i++) {
      watch(i % 2 == 0 ? "a" : "b" + i).cancel(false);
    }
    looks.clear();
    apply("a");
    assertThat(kept).isDone();
    assertThat(looks).containsExactly("a");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @DisplayName("a key does not wait for a crowd of slow watches, with a key or without one")
  void passesCrowd(boolean hasKey) {
    for (int i = 0; i < 10 * Watches.MAX_PROMPT; i++) {
      var _ = watch(() -> {
        if (hasKey) {
          WatchKeys.waitFor("crowd");
        }
        node.workers.stall(MICROSECONDS.toNanos(100));
        return Optional.empty();
      });
    }
    var own = watch("own");
    apply("crowd");
    apply("own");
    assertThat(own).isDone();
  }

  @Test
  @DisplayName("the watch of a remote client waits for its key too")
  void remote() {
    Function<Bytes, Optional<Bytes>> condition = word -> {
      looks.add(word.toUtf8());
      WatchKeys.waitFor(word.toUtf8());
      return Optional.of(word).filter(_ -> words.present.contains(word.toUtf8()));
    };
    ServedNode<String, String> own = node.served();
    ClientRequestRouter router = node.newRouter();
    router.serve(new ServedNode<>(
        own.api(),
        own.core(),
        own.admission(),
        own.backups(),
        own.watches(),
        own.stateIndex(),
        own.hasOldRules(),
        new ClientAccess<>(Codec.utf8(), Map.of(), Map.of(), false, Map.of("has", condition))));
    Ask ask = new Ask("has", ReadConsistency.LINEARIZABLE, Bytes.utf8("a"));
    List<String> answers = new ArrayList<>();
    router.onRequest(
        new ClientRequest(GroupId.FIRST, 5000, ask, WatchTimeoutField.fields(2000)).toBytes(),
        ClientRole.CLIENT,
        answer -> answers.add(ClientResponse.fromBytes(answer).content().toUtf8()));
    node.workers.runAll();
    looks.clear();

    apply("b");
    assertThat(looks).isEmpty();
    apply("a");
    assertThat(answers).containsExactly("a");
  }

  @Test
  @DisplayName("keys mean nothing outside the node's own calls")
  void outside() {
    var _ = watch("a");
    looks.clear();
    WatchKeys.waitFor("a");
    WatchKeys.changed("a");
    SteppedNode other = new SteppedNode(Codec.utf8(), new Words()).leading();
    other.propose("a");
    other.workers.runAll();
    apply("b");
    assertThat(looks).isEmpty();
  }
}
