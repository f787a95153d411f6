// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.StateMachine;
import io.quorate.fixtures.Await;
import io.quorate.runtime.hook.FrozenDigest;
import io.quorate.runtime.hook.StateMachineHooks;
import io.quorate.runtime.hook.StateReleasedException;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Beside random commands, refusals, timers and queries, each digest and snapshot is that of its
 * index.
 */
class FrozenStateTest {
  private static final int SEEDS = Boolean.getBoolean("quorate.thorough") ? 100 : 3;

  static IntStream seeds() {
    return IntStream.range(0, SEEDS);
  }

  private static void run(BareReplica<Depot> replica, Random random, int calls) {
    for (int i = 0; i < calls; i++) {
      replica.after(20).outcomeOf(Depot.Run.draw(random));
      if (random.nextInt(8) == 0) {
        replica.ask(new Depot.Look(true));
      }
    }
  }

  /** Freezes a state, and returns the comparison with what it is now. */
  private static Callable<Object> freeze(BareReplica<Depot> replica) throws IOException {
    long expected = replica.machine.digest();
    FrozenDigest digest = StateMachineHooks.digestLater(replica.machine);
    String json = textOf(BareReplica.bytesOf(replica.machine.snapshot()));
    assertThat(json.replaceAll("\"@twins:[^\"]*\":null,", ""))
        .isEqualTo(textOf(replica.service.state.write(replica.machine.state())));
    StateMachine.Capture capture = replica.machine.snapshot();
    return () -> {
      assertThat(digest.getAsLong()).isEqualTo(expected);
      return assertThat(textOf(BareReplica.bytesOf(capture))).isEqualTo(json);
    };
  }

  /** The order of a {@code ConcurrentHashMap} depends on how it has grown. */
  private static String textOf(byte[] json) {
    return Pattern.compile("(?<=\"visits\":\\{)[^}]*")
        .matcher(new String(json, UTF_8))
        .replaceAll(
            visits -> Stream.of(visits.group().split(",")).sorted().toList().toString());
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void laterCallsChangeNoFrozenState(int seed) throws Exception {
    Random random = new Random(seed);
    var replica = new BareReplica<>(Depot.SERVICE);
    List<Callable<Object>> open = new ArrayList<>();
    for (int round = 0; round < 60; round++) {
      open.add(freeze(replica));
      run(replica, random, random.nextInt(12));
      while (!open.isEmpty() && random.nextInt(open.size() + 1) > 0) {
        open.remove(random.nextInt(open.size())).call();
      }
    }
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource("seeds")
  void anotherThreadSeesNoHalfWrittenObject(int seed) throws Exception {
    Random random = new Random(seed);
    var replica = new BareReplica<>(Depot.SERVICE);
    for (int round = 0; round < 40; round++) {
      var reading = new FutureTask<>(freeze(replica));
      new Thread(reading).start();
      while (!reading.isDone()) {
        run(replica, random, 1);
      }
      reading.get();
      replica = round % 4 == 3 ? new BareReplica<>(Depot.SERVICE) : replica;
    }
  }

  @Test
  void aRestoreReleasesWhatIsFrozen() throws IOException {
    var replica = new BareReplica<>(Depot.SERVICE);
    run(replica, new Random(1), 20);
    var old = new WeakReference<>(replica.machine.state());
    FrozenDigest digest = StateMachineHooks.digestLater(replica.machine);
    StateMachine.Capture capture = replica.machine.snapshot();
    replica.restoreFrom(replica);

    awaitCollected(old);
    assertThat(digest.getAsLong()).isEqualTo(StateMachine.NO_DIGEST);
    assertThatThrownBy(() -> BareReplica.bytesOf(capture))
        .isInstanceOf(StateReleasedException.class);
  }

  @Test
  void aFailedWriteReleasesItsState() throws IOException {
    var replica = new BareReplica<>(Tree.SERVICE);
    replica.apply(new Plant(1));
    var old = new WeakReference<>(replica.machine.state().branches.get(0));
    StateMachine.Capture capture = replica.machine.snapshot();
    replica.apply(new Plant(0));
    OutputStream closed = OutputStream.nullOutputStream();
    closed.close();

    assertThatThrownBy(() -> capture.writeTo(closed))
        .isInstanceOf(IOException.class)
        .hasMessage("Stream closed");
    awaitCollected(old);
    capture.close();
  }

  @Test
  void aFrozenStateKeepsNothingThatCameAndWentAfterIt() throws IOException {
    var replica = new BareReplica<>(Tree.SERVICE);
    StateMachine.Capture capture = replica.machine.snapshot();
    replica.apply(new Plant(1));
    replica.apply(new Water());
    var passing = new WeakReference<>(replica.machine.state().branches.get(0));
    replica.apply(new Plant(0));

    awaitCollected(passing);
    assertThat(BareReplica.bytesOf(capture))
        .asString(UTF_8)
        .isEqualTo("{\"branches\":[],\"water\":0}");
  }

  private static void awaitCollected(WeakReference<?> reference) {
    Await.until(() -> {
      System.gc();
      return reference.refersTo(null);
    });
  }

  /** Each object refers to its parent. */
  static final class Tree {
    static final TypedService<Tree> SERVICE =
        TypedService.of(Tree::new, Command.class, Question.class);

    List<Tree> branches = new ArrayList<>();
    int water;
    transient Tree parent;

    void grow(int levels) {
      branches.clear();
      if (levels > 0) {
        branches.add(new Tree());
        branches.get(0).parent = this;
        branches.get(0).grow(levels - 1);
      }
    }

    void water() {
      water++;
      branches.forEach(Tree::water);
    }
  }

  sealed interface Command extends TypedCommand<Tree, Void> {}

  sealed interface Question extends TypedQuery<Tree, Integer> {}

  record Plant(int count) implements Command {
    @Override
    public Void apply(Tree tree, CommandContext context) {
      tree.grow(2 * count);
      return null;
    }
  }

  record Water() implements Command {
    @Override
    public Void apply(Tree tree, CommandContext context) {
      tree.water();
      return null;
    }
  }

  record Height() implements Question {
    @Override
    public Integer answer(Tree tree) {
      return tree.branches.size();
    }
  }
}
