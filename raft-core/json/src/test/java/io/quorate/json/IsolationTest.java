// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.runtime.hook.StateMachineHooks;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Hashtable;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.FutureTask;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Test;

/** Neither a query, nor another thread, nor an overflow of the stack gets past a transaction. */
@SuppressWarnings({"JdkObsolete", "NonApiType", "AssignmentExpression"})
class IsolationTest {
  private static final TypedService<Lab> SERVICE = TypedService.of(
          Lab::new, Command.class, Question.class)
      .withEvents(Event.class)
      .withSetup(lab -> {
        lab.probes.forEach((name, probe) -> lab.samples.put(name, probe.samples));
        lab.foreign.addAll(lab.probes.values());
      });

  static final class Probe {
    int visits;
    long[] samples = {3, 1, 2};

    @Override
    public String toString() {
      return visits + Arrays.toString(samples);
    }
  }

  static final class Lab {
    long[] latest = {3, 1, 2};
    TreeMap<String, Probe> probes = new TreeMap<>(Map.of("a", new Probe()));
    ArrayList<Integer> list = new ArrayList<>();
    LinkedList<Integer> linked = new LinkedList<>();
    ArrayDeque<Integer> deque = new ArrayDeque<>();
    PriorityQueue<Integer> heap = new PriorityQueue<>();
    TreeSet<Integer> sortedSet = new TreeSet<>();
    LinkedHashSet<Integer> set = new LinkedHashSet<>();
    TreeMap<Integer, Integer> sortedMap = new TreeMap<>();
    LinkedHashMap<Integer, Integer> map = new LinkedHashMap<>();
    ConcurrentHashMap<Integer, Integer> concurrent = new ConcurrentHashMap<>();
    transient Set<Integer> seen = new HashSet<>();
    transient Map<Integer, Integer> table = new HashMap<>();
    transient Map<String, long[]> samples = new HashMap<>();
    transient Map<String, String> cache = new LinkedHashMap<>(4, 1, true);
    transient Map<List<Integer>, String> untracked = new Hashtable<>();
    transient Queue<Probe> foreign = new ConcurrentLinkedQueue<>();

    void add(int number) {
      Stream.of(list, linked, deque, heap, sortedSet, set, seen).forEach(all -> all.add(number));
      Stream.of(sortedMap, map, concurrent, table).forEach(all -> all.put(number, number));
    }

    List<Collection<?>> views() {
      List<Collection<?>> all = new ArrayList<>(List.of(list, linked, deque, sortedSet, set, seen));
      for (List<Integer> each : List.of(list, list.reversed(), linked)) {
        all.addAll(List.of(each.subList(1, 9), each.subList(1, 9).reversed()));
      }
      all.addAll(
          List.of(list.reversed(), sortedSet.reversed(), sortedSet.tailSet(1), set.reversed()));
      for (Map<Integer, Integer> each :
          List.of(sortedMap, sortedMap.tailMap(1), map.reversed(), table)) {
        all.addAll(List.of(each.keySet(), each.values(), each.entrySet()));
      }
      all.addAll(List.of(map.sequencedKeySet(), map.sequencedValues(), map.sequencedEntrySet()));
      all.addAll(
          List.of(concurrent.values(), concurrent.entrySet(), Collections.unmodifiableList(list)));
      return all;
    }
  }

  /** The code of the next call. */
  private static BiFunction<Lab, CommandContext, Object> step;

  sealed interface Command extends TypedCommand<Lab, String> {}

  sealed interface Question extends TypedQuery<Lab, String> {}

  sealed interface Event {}

  record Measured(int number) implements Event {}

  record Run() implements Command, Question {
    @Override
    public String apply(Lab lab, CommandContext context) {
      return String.valueOf(step.apply(lab, context));
    }

    @Override
    public String answer(Lab lab) {
      return apply(lab, null);
    }
  }

  private final BareReplica<Lab> replica = new BareReplica<>(SERVICE);

  private String call(BiFunction<Lab, CommandContext, Object> code) {
    step = code;
    return replica.after(1).apply(new Run());
  }

  private void change(Consumer<Lab> code) {
    call((lab, _) -> {
      code.accept(lab);
      return null;
    });
  }

  private String ask(Function<Lab, Object> code) {
    step = (lab, _) -> code.apply(lab);
    return replica.ask(new Run());
  }

  private static long median(long[] samples) {
    Arrays.sort(samples);
    return samples[1];
  }

  @Test
  void aQueryChangesNothingStored() {
    long before = replica.machine.digest();
    for (Function<Lab, Object> query : List.<Function<Lab, Object>>of(
        lab -> median(lab.latest),
        lab -> median(lab.probes.get("a").samples),
        lab -> median(lab.samples.get("a")),
        lab -> lab.probes.get("a").visits += 2)) {
      assertThat(ask(query)).isEqualTo("\"2\"");
      assertThat(replica.machine.digest()).isEqualTo(before);
    }
  }

  @Test
  void aQueryKeepsItsCacheUnlessThatMayShowAChange() {
    ask(lab -> lab.cache.put("a", lab.probes.toString()) + lab.table.put(1, 1));
    ask(lab -> lab.cache.put("b", "" + ++lab.probes.get("a").visits) + lab.table.put(2, 2));
    assertThat(ask(lab -> lab.cache.keySet() + " " + lab.table)).isEqualTo("\"[a] {1=1}\"");
  }

  @Test
  void theTestToolsReportAQueryThatWritesThroughAQueueOfOtherThreads() {
    List<String> mistakes = new ArrayList<>();
    replica.machine.check.reportTo(mistakes::add);
    ask(lab -> lab.foreign.element().visits++);
    assertThat(mistakes).singleElement().asString().contains("although it is a query");
  }

  @Test
  void aRollbackGivesTheKeyOfAnUntrackedTableItsOldHashCode() {
    change(lab -> lab.untracked.put(lab.list, "found"));
    change(lab -> {
      lab.untracked.remove(lab.list);
      lab.list.add(1);
      lab.untracked.put(lab.list, "found");
      throw new RefusedException("no");
    });
    assertThat(ask(lab -> lab.untracked.get(lab.list))).isEqualTo("\"found\"");
  }

  @Test
  void noStreamOfATrackedCollectionLeavesTheCallingThread() {
    change(lab -> IntStream.range(0, 10).forEach(lab::add));
    change(lab -> {
      for (Collection<?> each : lab.views()) {
        assertThat(each.spliterator().trySplit()).as("%s", each.getClass()).isNull();
        assertThat(each.parallelStream().isParallel()).as("%s", each.getClass()).isFalse();
      }
      assertThat(lab.heap.stream().spliterator().trySplit()).isNull();
      assertThat(lab.heap.parallelStream().isParallel()).isFalse();
    });
  }

  @Test
  void noBulkMethodOfAConcurrentMapSplits() {
    change(lab -> IntStream.range(0, 100).forEach(lab::add));
    // Only from the left do these subtractions give the negative sum.
    assertThat(ask(lab -> lab.concurrent.reduceValuesToInt(1, each -> each, 0, (a, b) -> a - b)))
        .isEqualTo("\"-4950\"");
  }

  @Test
  void theEventsOfSeveralThreadsAllArrive() {
    call((_, context) -> {
      Stream.of(0, 1)
          .map(_ ->
              start(() -> IntStream.range(0, 2000).forEach(i -> context.emit(new Measured(i)))))
          .toList()
          .forEach(IsolationTest::await);
      return null;
    });
    assertThat(replica.machine.events.ring.last()).hasSize(4000);
  }

  @Test
  void anEventAfterItsCommandIsReportedAndJoinsNoOtherCommand() {
    List<CommandContext> contexts = new ArrayList<>();
    call((_, context) -> contexts.add(context));
    call((_, context) -> {
      contexts.add(context);
      throw new RefusedException("no");
    });

    await(start(() -> contexts.getLast().emit(new Measured(1))));
    assertThat(StateMachineHooks.lostEvent(replica.machine)).isNull();
    change(_ -> await(start(() -> contexts.getFirst().emit(new Measured(2)))));
    assertThat(replica.machine.events.ring.last()).isEmpty();
    assertThat(StateMachineHooks.lostEvent(replica.machine).reason()).contains("after its command");
  }

  private static FutureTask<Void> start(Runnable work) {
    FutureTask<Void> task = new FutureTask<>(work, null);
    Thread.ofPlatform().stackSize(256 << 10).start(task);
    return task;
  }

  private static void await(FutureTask<Void> task) {
    try {
      task.get();
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  /** Runs code so many frames above the end of the stack, and returns what is left of these. */
  @SuppressWarnings("InfiniteRecursion")
  private static int nearTheEnd(int frames, Runnable code) {
    int left;
    try {
      left = nearTheEnd(frames, code);
    } catch (StackOverflowError _) {
      return frames;
    }
    if (left == 0) {
      try {
        code.run();
      } catch (StackOverflowError _) {
        return -1;
      }
    }
    return left - 1;
  }

  @Test
  void anOverflowAtAnyPointOfACollectionIsTakenBack() {
    change(lab -> IntStream.range(0, 40).forEach(lab::add));
    Function<Lab, Object> show = lab -> List.of(
        lab.views(),
        Arrays.asList(lab.heap.toArray()),
        StreamSupport.stream(lab.heap.spliterator(), false).toList(),
        IntStream.range(-5, 45)
            .mapToObj(i -> lab.map.get(i) + " " + lab.set.contains(i))
            .toList());
    String before = ask(show);
    Consumer<Lab> work = lab -> {
      lab.map.remove(7);
      lab.set.remove(8);
      lab.heap.poll();
      lab.heap.add(-1);
      lab.map.put(-1, lab.map.put(9, 0));
      lab.set.add(-2);
      lab.sortedMap.put(-1, lab.list.removeFirst());
    };
    Consumer<Consumer<Lab>> refuseAfter = code -> change(lab -> {
      code.accept(lab);
      throw new RefusedException("no");
    });
    refuseAfter.accept(work); // No class may be loaded on a full stack.
    await(start(() -> {
      for (int frames = 0; frames < 120; frames++) {
        int free = frames;
        refuseAfter.accept(lab -> nearTheEnd(free, () -> work.accept(lab)));
        assertThat(ask(show)).as("with %d free frames", free).isEqualTo(before);
      }
    }));
  }
}
