// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.modelcheck;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.api.DecisionRequest;
import io.quorate.core.api.FailedCommandOpen;
import io.quorate.core.api.ForceRequest;
import io.quorate.message.Message;
import io.quorate.message.types.AppendEntries;
import io.quorate.message.types.AppendEntriesResponse;
import io.quorate.message.types.FollowerReport;
import io.quorate.message.types.RequestVoteResponse;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.HardState;
import io.quorate.model.LogEntry;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.testing.invariant.LogImage;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that two servers have the same form if and only if their states are equal. */
@Tag("slow")
final class CanonicalFormTest {
  private record Forced(EntryId last, List<NodeId> voters, List<NodeId> running)
      implements ForceRequest {}

  private record Decision(long index, boolean asFailed) implements DecisionRequest {}

  private static final ForceRequest FORCED = new Forced(EntryId.NONE, List.of(), List.of());

  private static final NodeId N1 = NodeId.of("n1");
  private static final NodeId N2 = NodeId.of("n2");
  private static final LogEntry FIRST = entry(1);
  private static final LogEntry SECOND = entry(2);

  private final SearchBounds bounds =
      BoundsReader.of("--nodes 3 --terms 9 --heartbeats 9 --commands 2 --changes 1");

  private static LogEntry entry(long index) {
    return new LogEntry(index, 1, EntryKind.COMMAND, Bytes.utf8("c" + index));
  }

  private CheckedServer server() {
    LogImage log = new LogImage(SnapshotMetadata.bootstrap(bounds.configuration()));
    return new CheckedServer(
        N1,
        bounds.options(),
        new CheckedServer.DiskState(new HardState(0, null, 0, SearchBounds.DISK), log));
  }

  private static ServerEvent append(EntryId previous, LogEntry... entries) {
    return new ServerEvent.Receive(
        new AppendEntries(LogId.FIRST, N2, N1, 1, 7, previous, List.of(entries), 0, 0));
  }

  private CheckedServer after(ServerEvent... events) {
    CheckedServer server = server();
    for (ServerEvent event : events) {
      server.handle(event, false);
    }
    return server;
  }

  @Test
  @DisplayName("the form does not depend on the way in which a server received its entries")
  void sameFormOfTheSameState() {
    byte[] together = after(append(EntryId.NONE, FIRST, SECOND)).canonicalForm();

    CheckedServer oneByOne = after(append(EntryId.NONE, FIRST), append(FIRST.id(), SECOND));
    assertThat(oneByOne.canonicalForm()).isEqualTo(together);
    CheckedServer outOfOrder = after(
        append(FIRST.id(), SECOND),
        append(EntryId.NONE, FIRST),
        append(FIRST.id(), SECOND),
        append(EntryId.NONE, FIRST));
    assertThat(outOfOrder.canonicalForm()).isEqualTo(together);
    assertThat(after(append(EntryId.NONE, FIRST)).canonicalForm()).isNotEqualTo(together);
  }

  @Test
  @DisplayName("the form tells whether time has passed since the last write, but not how much")
  void ignoresTime() {
    CheckedServer leader = leader();
    byte[] afterWrite = leader.canonicalForm();
    leader.handle(new ServerEvent.Heartbeat(), false);
    byte[] before = leader.canonicalForm();
    assertThat(before).isNotEqualTo(afterWrite);

    leader.handle(new ServerEvent.Heartbeat(), false);
    assertThat(leader.canonicalForm()).isEqualTo(before);
  }

  @Test
  @DisplayName("the form does not tell when a leader has sent its entries")
  void ignoresTimeOfEntries() {
    assertThat(formOfCommandAfter(2)).isEqualTo(formOfCommandAfter(1));
  }

  private byte[] formOfCommandAfter(int heartbeats) {
    CheckedServer leader = replicatingLeader();
    for (int i = 0; i < heartbeats; i++) {
      leader.handle(new ServerEvent.Heartbeat(), false);
    }
    leader.handle(new ServerEvent.Propose("c2"), false);
    return leader.canonicalForm();
  }

  @Test
  @DisplayName("servers with the same form send the same heartbeats, answered or not")
  void repeatsHeartbeat() {
    CheckedServer leader = leader();
    leader.takeSent();
    leader.handle(new ServerEvent.Heartbeat(), false);
    int sent = leader.takeSent().size();
    assertThat(sent).isPositive();
    leader.handle(new ServerEvent.Heartbeat(), false);
    assertThat(leader.takeSent()).hasSize(sent);
  }

  @Test
  @DisplayName("the form contains waiting writes")
  void writesCount() {
    CheckedServer waits = server();
    waits.handle(append(EntryId.NONE, FIRST), true);
    CheckedServer done = after(append(EntryId.NONE, FIRST));
    assertThat(waits.canonicalForm()).isNotEqualTo(done.canonicalForm());
    waits.handle(new ServerEvent.WriteEnds(), false);
    assertThat(waits.canonicalForm()).isEqualTo(done.canonicalForm());
  }

  @Test
  @DisplayName("collections without an order and unknown types are rejected")
  void rejectsUnknownTypes() {
    assertThatThrownBy(() -> CanonicalForm.of(new HashSet<>(Set.of(1))))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> CanonicalForm.of(Thread.currentThread()))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  @DisplayName("different lists of values have different forms")
  void differentListsDiffer() {
    List<@Nullable Object> values = new ArrayList<>();
    for (long number : new long[] {0, 1, 8, 127, 128, 255, -1, 48, Long.MAX_VALUE}) {
      values.add(number);
      values.add(List.of(number));
      values.add(List.of(number, number));
      values.add(Bytes.utf8("text " + number));
      values.add("text " + number);
    }
    values.add(null);
    values.add(List.of());
    values.add(List.of(List.of()));
    Set<String> forms = new HashSet<>();
    for (Object one : values) {
      for (Object other : values) {
        forms.add(HexFormat.of().formatHex(CanonicalForm.of(one, other)));
      }
    }
    assertThat(forms).hasSize(values.size() * values.size());
  }

  private CheckedServer leader() {
    ServerEvent vote = new ServerEvent.Receive(
        new RequestVoteResponse(LogId.FIRST, N2, N1, 1, true, SearchBounds.DISK));
    return after(new ServerEvent.Timeout(), vote, new ServerEvent.Propose("c1"));
  }

  private CheckedServer replicatingLeader() {
    CheckedServer leader = leader();
    Message ack = new AppendEntriesResponse(
        LogId.FIRST,
        N2,
        N1,
        1,
        1,
        0,
        new AppendEntriesResponse.Accepted(1),
        SearchBounds.DISK,
        FollowerReport.NONE);
    leader.handle(new ServerEvent.Receive(ack), false);
    return leader;
  }

  /** Returns a leader with unanswered messages, an ongoing change and waiting writes. */
  private CheckedServer busyLeader() {
    CheckedServer leader = replicatingLeader();
    leader.handle(new ServerEvent.Change(bounds.membershipChanges().get(2)), true);
    leader.handle(new ServerEvent.Propose("c2"), false);
    return leader;
  }

  private CheckedServer candidate() {
    CheckedServer candidate = after(append(EntryId.NONE, FIRST), new ServerEvent.Timeout());
    candidate.handle(
        new ServerEvent.Receive(
            new RequestVoteResponse(LogId.FIRST, NodeId.of("n3"), N1, 2, false, SearchBounds.DISK)),
        false);
    return candidate;
  }

  @Test
  @DisplayName("the form depends on every reachable field")
  void dependsOnEveryField() throws IllegalAccessException {
    Set<String> changed = new TreeSet<>();
    for (CheckedServer server : List.of(busyLeader(), candidate())) {
      for (Object object : reachable(server)) {
        if (!(object instanceof Record)) {
          changeEachField(server, object, changed);
        }
      }
    }
    assertThat(changed)
        .contains(
            "NodeState.currentTerm",
            "NodeState.votedFor",
            "NodeState.commitIndex",
            "Progress.matchIndex",
            "Progress.replicationId",
            "Inflights.window",
            "VoteTally.granted",
            "Persistence.promises",
            "Persistence.durableIndex",
            "Voting.voteOnItsWay",
            "ReadRounds.round",
            "Applying.handedOut",
            "EntryCache.ring",
            "TermRuns.starts",
            "OngoingMembershipChange.request",
            "LogImage.entries");
    assertThat(changed).hasSizeGreaterThan(100);
  }

  private static Collection<Object> reachable(CheckedServer server) throws IllegalAccessException {
    IdentityHashMap<Object, Boolean> found = new IdentityHashMap<>();
    for (Field field : CheckedServer.class.getDeclaredFields()) {
      if (List.of("core", "log", "writes").contains(field.getName())) {
        field.setAccessible(true);
        reach(field.get(server), found);
      }
    }
    return found.keySet();
  }

  private static void reach(@Nullable Object object, IdentityHashMap<Object, Boolean> found)
      throws IllegalAccessException {
    if (object instanceof Collection<?> elements) {
      for (Object element : elements) {
        reach(element, found);
      }
    } else if (object != null
        && !(object instanceof Enum<?>)
        && !(object instanceof Bytes)
        && object.getClass().getName().startsWith("io.quorate.")
        && found.put(object, true) == null) {
      for (Field field : CanonicalForm.fieldsOf(object.getClass())) {
        reach(field.get(object), found);
      }
    }
  }

  private void changeEachField(CheckedServer server, Object object, Set<String> changed)
      throws IllegalAccessException {
    byte[] before = server.canonicalForm();
    for (Field field : CanonicalForm.fieldsOf(object.getClass())) {
      String name = object.getClass().getSimpleName() + "." + field.getName();
      Object value = field.get(object);
      Runnable restore = change(object, field, value);
      assertThat(form(server)).as(name).isNotEqualTo(before);
      restore.run();
      assertThat(form(server)).as(name + " restored").isEqualTo(before);
      changed.add(name);
    }
  }

  /** Returns the form, or an empty array if the changed server has no form. */
  private static byte[] form(CheckedServer server) {
    try {
      return server.canonicalForm();
    } catch (IllegalArgumentException _) {
      return new byte[0];
    }
  }

  private Runnable change(Object object, Field field, @Nullable Object value)
      throws IllegalAccessException {
    if (value instanceof long[] numbers) {
      numbers[0]++;
      return () -> numbers[0]--;
    }
    if (value instanceof Object[] elements) {
      Object old = elements[0];
      elements[0] = old == null ? FIRST : null;
      return () -> elements[0] = old;
    }
    Object other = other(field.getType(), value);
    field.set(object, other);
    return () -> {
      try {
        field.set(object, value);
      } catch (IllegalAccessException e) {
        throw new AssertionError(e);
      }
    };
  }

  private @Nullable Object other(Class<?> type, @Nullable Object value)
      throws IllegalAccessException {
    if (value instanceof Long number) {
      return number + 1;
    }
    if (value instanceof Integer number) {
      return number + 1;
    }
    if (value instanceof Boolean bool) {
      return !bool;
    }
    if (value instanceof ArrayDeque<?> elements) {
      ArrayDeque<Object> more = new ArrayDeque<>(elements);
      more.add("more");
      return more;
    }
    if (value instanceof List<?> elements) {
      List<Object> more = new ArrayList<>(elements);
      more.add("more");
      return more;
    }
    if (value instanceof Enum<?> constant) {
      return Arrays.stream(constant.getDeclaringClass().getEnumConstants())
          .filter(another -> another != constant)
          .findFirst()
          .orElseThrow();
    }
    if (value != null) {
      return null;
    }
    if (type == long.class) {
      return 1L;
    }
    if (type == int.class) {
      return 1;
    }
    if (type == boolean.class) {
      return true;
    }
    for (Object sample : List.of(
        N1,
        SnapshotMetadata.bootstrap(ClusterConfiguration.EMPTY),
        "text",
        FORCED,
        new Decision(1, true),
        new FailedCommandOpen(1, "", List.of()))) {
      if (type.isInstance(sample)) {
        return sample;
      }
    }
    if (type.isEnum()) {
      return type.getEnumConstants()[0];
    }
    if (type.isRecord()) {
      return create(type);
    }
    for (Object part : reachable(busyLeader())) {
      if (type.isInstance(part)) {
        return part;
      }
    }
    assertThat(type.getDeclaredConstructors()).as("constructors of %s", type).isNotEmpty();
    return create(type);
  }

  private Object create(Class<?> type) {
    Constructor<?> constructor = type.getDeclaredConstructors()[0];
    constructor.setAccessible(true);
    try {
      List<@Nullable Object> arguments = new ArrayList<>();
      for (Class<?> parameter : constructor.getParameterTypes()) {
        arguments.add(other(parameter, null));
      }
      return constructor.newInstance(arguments.toArray());
    } catch (ReflectiveOperationException e) {
      throw new LinkageError(type + " cannot be created", e);
    }
  }
}
