// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import io.quorate.StateMachine;
import io.quorate.runtime.hook.StateSize;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A snapshot that is checked piece by piece is published only if it restores to the same state. */
@SuppressWarnings({"JdkObsolete", "NonApiType"})
class StreamedSnapshotTest {
  /** Enough elements for several pieces. */
  private static final int SIZE = 2_500;

  private static final TypedService<Archive> SERVICE = TypedService.of(
          Archive::new, Command.class, Question.class)
      .withTimers(archive -> archive.alarm, (archive, now) -> {
        archive.alarm = null;
        archive.pages.add(archive.pages.get(0));
      });

  static final class Page implements Comparable<Page> {
    String text;
    Integer number;
    Object any;

    Page() {}

    Page(int number) {
      this.number = number;
      text = number + "x".repeat(1000);
    }

    @Override
    public int compareTo(Page other) {
      return other.number.compareTo(number);
    }
  }

  record Bound(List<Page> pages) {
    Bound {
      pages = List.copyOf(pages);
    }
  }

  /** Its serializer reads a field that no copy has. */
  static final class Stamp {
    transient StringBuilder text = new StringBuilder();

    @JsonCreator
    Stamp(String text) {
      this.text.append(text);
    }

    @JsonValue
    String text() {
      return text.toString();
    }
  }

  static final class Archive {
    List<Page> pages = new ArrayList<>();
    LinkedList<Page> linked = new LinkedList<>();
    ArrayDeque<Page> deque = new ArrayDeque<>();
    PriorityQueue<Page> heap = new PriorityQueue<>();
    TreeSet<Page> sorted = new TreeSet<>();
    Set<String> set = new HashSet<>();
    Map<Integer, Page> map = new HashMap<>();
    TreeMap<Integer, List<Page>> nested = new TreeMap<>();
    ConcurrentHashMap<Integer, Page> concurrent = new ConcurrentHashMap<>();
    Collection<Page> any = new ArrayList<>();
    Bound bound;
    Stamp stamp;
    Instant alarm;
  }

  @SuppressWarnings("ImmutableEnumChecker")
  enum Change {
    ALL_KINDS(archive -> IntStream.range(0, SIZE).forEach(i -> {
      Stream.of(archive.linked, archive.deque, archive.heap, archive.sorted, archive.any)
          .forEach(all -> all.add(new Page(i)));
      archive.set.add(new Page(i).text);
      archive.map.put(-i, new Page(i));
      archive.concurrent.put(i, new Page(i));
      archive.nested.computeIfAbsent(i % 2, key -> new ArrayList<>()).add(new Page(i));
    })),
    PAGES(archive -> IntStream.range(0, SIZE).forEach(i -> archive.pages.add(new Page(i)))),
    BIND(archive ->
        archive.bound = new Bound(IntStream.range(0, SIZE).mapToObj(Page::new).toList())),
    STAMP(archive -> archive.stamp = new Stamp("first")),
    WRITE_ON_STAMP(archive -> archive.stamp.text.append(" second")),
    SET_ALARM(archive -> archive.alarm = BareReplica.START),
    REMOVE_LAST(archive -> archive.pages.remove(SIZE));

    private final Consumer<Archive> action;

    Change(Consumer<Archive> action) {
      this.action = action;
    }
  }

  sealed interface Command extends TypedCommand<Archive, Void> {}

  sealed interface Question extends TypedQuery<Archive, Integer> {}

  record Make(Change change) implements Command {
    @Override
    public Void apply(Archive archive, CommandContext context) {
      change.action.accept(archive);
      return null;
    }
  }

  record Count() implements Question {
    @Override
    public Integer answer(Archive archive) {
      return archive.pages.size();
    }
  }

  private final BareReplica<Archive> replica = new BareReplica<>(SERVICE);

  private StateSize sizeAfterSnapshot() throws IOException {
    var restored = new BareReplica<>(SERVICE);
    restored.restoreFrom(replica);
    assertThat(restored.machine.digest()).isEqualTo(replica.machine.digest());
    return StateSize.of(replica.machine);
  }

  @Test
  void noCollectionNeedsAWholeCopy() throws IOException {
    replica.apply(new Make(Change.ALL_KINDS));
    StateSize size = sizeAfterSnapshot();
    assertThat(size.neededBytes()).isLessThan(2 * size.heapBytes());
  }

  @Test
  void aConstructorThatCopiesALargeListGetsAllOfIt() throws IOException {
    replica.apply(new Make(Change.BIND));
    StateSize size = sizeAfterSnapshot();
    assertThat(size.neededBytes()).isGreaterThan(2 * size.heapBytes());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, SIZE / 2, SIZE - 1})
  void aValueThatComesBackChangedFailsTheSnapshotInAnyPiece(int page) {
    replica.apply(new Make(Change.PAGES));
    // No commit sees this write, and the digest cannot tell it from an Integer.
    replica.machine.state().pages.get(page).any = 5L;
    assertThatThrownBy(() -> BareReplica.bytesOf(replica.machine.snapshot()))
        .hasMessageContaining(
            "state.pages[*].any: a java.lang.Long comes back as a java.lang.Integer");
  }

  @Test
  void whatATimerHasSharedFailsTheSnapshotUntilItIsGone() throws IOException {
    replica.apply(new Make(Change.PAGES));
    replica.apply(new Make(Change.SET_ALARM));
    replica.withoutStrictChecks().after(1);
    assertThatThrownBy(() -> BareReplica.bytesOf(replica.machine.snapshot()))
        .hasMessageContaining("also occurs in Archive.pages");

    replica.apply(new Make(Change.REMOVE_LAST));
    StateSize size = sizeAfterSnapshot();
    assertThat(size.neededBytes()).isLessThan(2 * size.heapBytes());
  }

  @Test
  void aSerializerThatReadsATransientFieldRunsAtOnce() throws IOException {
    replica.apply(new Make(Change.STAMP));
    StateMachine.Capture capture = replica.machine.snapshot();
    replica.apply(new Make(Change.WRITE_ON_STAMP));
    assertThat(BareReplica.bytesOf(capture)).asString(UTF_8).contains("\"stamp\":\"first\"");
  }
}
