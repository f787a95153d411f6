// SPDX-License-Identifier: Apache-2.0
package io.quorate.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.quorate.model.Bytes;
import io.quorate.model.EntryKind;
import io.quorate.model.LogEntry;
import io.quorate.session.SessionDecision.Reason;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.Tuple;

/** Compares the table of sessions with a model that forgets nothing. */
@Tag("slow")
class SessionTableProperties {
  /** A description of a log entry. */
  sealed interface Step {}

  private record Open(SessionLimits limits) implements Step {}

  /**
   * A command of an earlier session, or of one that never existed. There are few numbers, so most
   * commands are repeats, in any order.
   *
   * @param forged the command names the index of the session, but not its mark
   */
  private record Command(int session, boolean forged, long sequence, long below, int responseSize)
      implements Step {}

  /** Some entries of other kinds. */
  private record Gap(int size) implements Step {}

  @Provide
  static Arbitrary<SessionLimits> limits() {
    return Combinators.combine(
            Arbitraries.of(true, false),
            Arbitraries.integers().between(1, 4),
            Arbitraries.of(512, 513, 700, 4_096))
        .as(SessionLimits::new);
  }

  @Provide
  static Arbitrary<List<Step>> logs() {
    Arbitrary<Step> opens = limits().map(Open::new);
    Arbitrary<Step> gaps = Arbitraries.integers().between(1, 1_000).map(Gap::new);
    Arbitrary<Long> sequences = Arbitraries.frequencyOf(
        Tuple.of(9, Arbitraries.longs().between(1, 8)),
        Tuple.of(2, Arbitraries.longs().between(1, 40)),
        Tuple.of(1, Arbitraries.longs().between(1, Long.MAX_VALUE)));
    Arbitrary<Long> below = Arbitraries.frequencyOf(
        Tuple.of(3, Arbitraries.just(Long.MAX_VALUE)),
        Tuple.of(1, Arbitraries.longs().between(0, 8)));
    Arbitrary<Step> commands = Combinators.combine(
            Arbitraries.integers().between(-1, 6),
            Arbitraries.frequency(Tuple.of(9, false), Tuple.of(1, true)),
            sequences,
            below,
            Arbitraries.of(0, 1, 7, 40, 64, 65, 3_000))
        .as(Command::new);
    return Arbitraries.frequencyOf(Tuple.of(2, opens), Tuple.of(1, gaps), Tuple.of(20, commands))
        .list()
        .ofMinSize(1)
        .ofMaxSize(150);
  }

  /** Returns the id of the session that {@link #opening} opens at this index. */
  private static SessionId id(long index) {
    return new SessionId(index, ~index);
  }

  private static LogEntry opening(long index, SessionLimits limits) {
    return new LogEntry(
        index, 1, EntryKind.OPEN_SESSION, new SessionOpening(~index, limits).toBytes());
  }

  private static LogEntry entry(long index, SessionCommand command) {
    return new LogEntry(index, 1, EntryKind.SESSION_COMMAND, command.toBytes());
  }

  /** Returns log entries for the steps. Commands use the sessions that the log opens. */
  private static List<LogEntry> log(List<Step> steps) {
    List<LogEntry> log = new ArrayList<>();
    List<Long> ids = new ArrayList<>();
    long index = 0;
    for (Step step : steps) {
      index++;
      if (step instanceof Gap gap) {
        index += gap.size;
      } else if (step instanceof Open open) {
        ids.add(index);
        log.add(opening(index, open.limits));
      } else if (step instanceof Command command) {
        // Use the latest sessions, so that some are open and some are closed.
        int which = ids.size() - 1 - command.session;
        long session = which < 0 || which >= ids.size() ? index + 1 : ids.get(which);
        long lowest = Math.max(1, command.sequence - command.below);
        log.add(entry(
            index,
            new SessionCommand(
                command.forged ? new SessionId(session, 7) : id(session),
                command.sequence,
                lowest,
                Bytes.wrap(new byte[command.responseSize]))));
      }
    }
    return log;
  }

  /**
   * Returns a response of the size that the command names. Its bytes contain the index, so that
   * responses differ.
   */
  private static Bytes response(LogEntry entry) {
    byte[] response = SessionCommand.fromBytes(entry.payload()).command().toByteArray();
    Arrays.fill(response, (byte) entry.index());
    return Bytes.wrap(response);
  }

  private static SessionDecision apply(SessionTable table, LogEntry entry) {
    SessionDecision decision = table.decide(entry);
    if (decision instanceof SessionDecision.Apply) {
      table.respond(entry, response(entry));
    }
    return decision;
  }

  private static SessionTable restored(SessionTable table) {
    return SessionTable.fromBytes(table.toBytes());
  }

  private static SessionTable tableAfter(List<LogEntry> log) {
    SessionTable table = new SessionTable();
    for (LogEntry entry : log) {
      if (entry.kind() == EntryKind.OPEN_SESSION) {
        table.open(entry);
      } else {
        apply(table, entry);
      }
    }
    return table;
  }

  @Property(seed = "1", tries = 400, edgeCases = EdgeCasesMode.NONE)
  @Label("the table decides about every command like the model (U2-U4, U9, U11)")
  void decidesLikeTheModel(@ForAll("logs") List<Step> steps) {
    SessionTable table = new SessionTable();
    SessionModel model = new SessionModel();
    for (LogEntry entry : log(steps)) {
      if (entry.kind() == EntryKind.OPEN_SESSION) {
        table.open(entry);
        model.open(id(entry.index()), SessionOpening.fromBytes(entry.payload()).limits());
      } else {
        SessionCommand command = SessionCommand.fromBytes(entry.payload());
        SessionDecision expected = model.decide(entry.index(), command, response(entry));
        assertThat(apply(table, entry)).as(entry + ", " + command).isEqualTo(expected);
      }
      assertThat(table.size()).isEqualTo(model.openIds().size());
      for (SessionId id : model.ids()) {
        assertThat(table.isOpen(id)).isEqualTo(model.openIds().contains(id));
      }
    }
  }

  @Property(seed = "1", tries = 400, edgeCases = EdgeCasesMode.NONE)
  @Label("no command is applied twice, whatever is repeated, closed or restored (U2, U9)")
  void exactlyOnce(@ForAll("logs") List<Step> steps, @ForAll("logs") List<Step> more) {
    List<Step> all = new ArrayList<>(steps);
    all.addAll(more);
    Set<String> applied = new TreeSet<>();
    SessionTable table = new SessionTable();
    for (LogEntry entry : log(all)) {
      if (entry.kind() == EntryKind.OPEN_SESSION) {
        table.open(entry);
      } else if (apply(table, entry) instanceof SessionDecision.Apply) {
        String command = SessionCommand.fromBytes(entry.payload()).toString();
        assertThat(applied.add(command)).as(command + " once").isTrue();
      }
      table = restored(table);
    }
  }

  @Property(seed = "1", tries = 400, edgeCases = EdgeCasesMode.NONE)
  @Label("a table from a snapshot stays equal to one that applied the whole log (U1)")
  void snapshots(@ForAll("logs") List<Step> steps) {
    List<LogEntry> log = log(steps);
    SessionTable whole = new SessionTable();
    SessionTable pieces = new SessionTable();
    for (LogEntry entry : log) {
      if (entry.kind() == EntryKind.OPEN_SESSION) {
        whole.open(entry);
        pieces.open(entry);
      } else {
        SessionDecision expected = apply(whole, entry);
        SessionDecision found = apply(pieces, entry);
        if (expected instanceof SessionDecision.Duplicate first
            && found instanceof SessionDecision.Duplicate kept) {
          assertThat(kept.response()).isEqualTo(first.response());
          // A read after a lower index could miss the command.
          assertThat(kept.index() == 0 ? entry.index() : kept.index())
              .isBetween(first.index(), entry.index());
        } else {
          assertThat(found).isEqualTo(expected);
        }
      }
      Bytes bytes = whole.toBytes();
      assertThat(pieces.toBytes()).isEqualTo(bytes);
      pieces = SessionTable.fromBytes(bytes);
      assertThat(pieces.toBytes()).isEqualTo(bytes);
    }
  }

  @Property(seed = "1", tries = 400, edgeCases = EdgeCasesMode.NONE)
  @Label("the table keeps the limits for the number and the size of sessions (U13)")
  void bounded(@ForAll("logs") List<Step> steps, @ForAll("limits") SessionLimits limits) {
    List<Step> sameLimits = new ArrayList<>();
    for (Step step : steps) {
      sameLimits.add(step instanceof Open ? new Open(limits) : step);
    }
    // The sessions of servers and those of clients have separate limits.
    int limit = 5 + 2 * limits.sessions() * limits.sessionBytes();
    SessionTable table = tableAfter(log(sameLimits));
    assertThat(table.toBytes().size() - table.skipped().bytes()).isLessThanOrEqualTo(limit);
  }

  @Property(seed = "1", tries = 200, edgeCases = EdgeCasesMode.NONE)
  @Label("bytes that are too short or too long are refused")
  void wrongLength(@ForAll("logs") List<Step> steps) {
    byte[] bytes = tableAfter(log(steps)).toBytes().toByteArray();
    for (int size = 0; size < bytes.length; size += 1 + size / 100) {
      Bytes cut = Bytes.wrap(Arrays.copyOf(bytes, size));
      assertThatIllegalArgumentException().isThrownBy(() -> SessionTable.fromBytes(cut));
    }
    Bytes longer = Bytes.wrap(Arrays.copyOf(bytes, bytes.length + 1));
    assertThatIllegalArgumentException().isThrownBy(() -> SessionTable.fromBytes(longer));
  }

  @Example
  @Label("the format of a later version is refused, and the message names its number")
  void laterFormat() {
    byte[] bytes = new SessionTable().toBytes().toByteArray();
    bytes[0] = 99;
    assertThatIllegalArgumentException()
        .isThrownBy(() -> SessionTable.fromBytes(Bytes.wrap(bytes)))
        .withMessageContaining("format 99");
  }

  @Property(seed = "1", tries = 400, edgeCases = EdgeCasesMode.NONE)
  @Label("damaged bytes are refused, or give a table with the same bytes")
  void damaged(
      @ForAll("logs") List<Step> steps, @ForAll List<Integer> places, @ForAll byte[] values) {
    byte[] bytes = tableAfter(log(steps)).toBytes().toByteArray();
    for (int i = 0; i < Math.min(places.size(), values.length); i++) {
      bytes[1 + Math.floorMod(places.get(i), bytes.length - 1)] = values[i];
    }
    assertRefusedOrCanonical(Bytes.wrap(bytes));
  }

  @Property(seed = "1", tries = 400, edgeCases = EdgeCasesMode.NONE)
  @Label("random bytes are refused, or give a table with the same bytes")
  void anyBytes(@ForAll byte[] bytes, @ForAll("small") int count) {
    assertRefusedOrCanonical(Bytes.wrap(bytes));
    byte format = new SessionTable().toBytes().toByteArray()[0];
    ByteBuffer ofOurFormat = ByteBuffer.allocate(5 + bytes.length);
    assertRefusedOrCanonical(
        Bytes.wrap(ofOurFormat.put(format).putInt(count).put(bytes).array()));
  }

  @Provide
  static Arbitrary<Integer> small() {
    return Arbitraries.of(-1, 0, 1, 2, Integer.MAX_VALUE);
  }

  private static void assertRefusedOrCanonical(Bytes bytes) {
    try {
      assertThat(SessionTable.fromBytes(bytes).toBytes()).isEqualTo(bytes);
    } catch (IllegalArgumentException refused) {
      assertThat(refused).hasMessageNotContaining("null");
    }
  }

  @Example
  @Label("a response with an impossible size is refused before it is read")
  void hugeResponse() {
    SessionTable table = new SessionTable();
    table.open(opening(1, new SessionLimits(false, 1, 4_096)));
    apply(table, entry(2, new SessionCommand(id(1), 1, 1, Bytes.utf8("x"))));
    byte[] bytes = table.toBytes().toByteArray();
    ByteBuffer.wrap(bytes).putInt(bytes.length - 1 - Integer.BYTES, Integer.MAX_VALUE);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> SessionTable.fromBytes(Bytes.wrap(bytes)))
        .withMessageContaining("2147483647 bytes");
  }

  @Example
  @Label("a later command can be applied before an earlier one, and each only once (U11)")
  void pipelined() {
    SessionTable table = new SessionTable();
    table.open(opening(1, SessionLimits.CLIENTS));
    SessionCommand seven = new SessionCommand(id(1), 7, 7, Bytes.utf8("seven"));
    SessionCommand eight = new SessionCommand(id(1), 8, 7, Bytes.utf8("eight"));
    assertThat(apply(table, entry(2, eight))).isEqualTo(new SessionDecision.Apply());
    assertThat(apply(table, entry(3, seven))).isEqualTo(new SessionDecision.Apply());
    assertThat(apply(table, entry(4, seven))).isInstanceOf(SessionDecision.Duplicate.class);
    assertThat(apply(table, entry(5, eight))).isInstanceOf(SessionDecision.Duplicate.class);
  }

  @Example
  @Label("the table closes the least recently used session, rejects its commands (U5, U6, U9)")
  void evicted() {
    SessionTable table = new SessionTable();
    SessionLimits two = new SessionLimits(false, 2, 512);
    table.open(opening(1, two));
    table.open(opening(2, two));
    apply(table, entry(3, new SessionCommand(id(1), 1, 1, Bytes.EMPTY)));
    table.open(opening(4, two));
    assertThat(table.isOpen(id(1))).isTrue();
    assertThat(table.isOpen(id(2))).isFalse();
    assertThat(apply(table, entry(5, new SessionCommand(id(2), 1, 1, Bytes.EMPTY))))
        .isEqualTo(new SessionDecision.Rejected(Reason.UNKNOWN_SESSION));
  }

  @Example
  @Label("the table needs one response for each applied command, before the next entry")
  void respondOnce() {
    SessionTable table = new SessionTable();
    table.open(opening(1, SessionLimits.CLIENTS));
    LogEntry entry = entry(2, new SessionCommand(id(1), 1, 1, Bytes.EMPTY));
    assertThat(table.decide(entry)).isInstanceOf(SessionDecision.Apply.class);
    assertThatIllegalArgumentException().isThrownBy(() -> table.decide(entry));
    table.respond(entry, Bytes.utf8("done"));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> table.respond(entry, Bytes.utf8("again")));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> table.open(opening(2, SessionLimits.CLIENTS)));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> table.open(entry(3, SessionCommand.fromBytes(entry.payload()))));
  }

  @Property(seed = "1", tries = 400, edgeCases = EdgeCasesMode.NONE)
  @Label("commands and limits survive the conversion to bytes, and other bytes are refused")
  void payloads(
      @ForAll("limits") SessionLimits limits, @ForAll long session, @ForAll byte[] bytes) {
    SessionOpening opening = new SessionOpening(session, limits);
    assertThat(SessionOpening.fromBytes(opening.toBytes())).isEqualTo(opening);
    SessionCommand command =
        new SessionCommand(id(Math.max(1, session)), Long.MAX_VALUE, 5, Bytes.wrap(bytes));
    assertThat(SessionCommand.fromBytes(command.toBytes())).isEqualTo(command);
    Bytes cut = Bytes.wrap(command.toBytes().toByteArray(), 0, SessionCommand.HEADER_BYTES - 1);
    assertThatIllegalArgumentException().isThrownBy(() -> SessionCommand.fromBytes(cut));
    try {
      assertThat(SessionOpening.fromBytes(Bytes.wrap(bytes)).toBytes())
          .isEqualTo(Bytes.wrap(bytes));
    } catch (IllegalArgumentException refused) {
      assertThat(refused).hasMessageNotContaining("null");
    }
    try {
      Bytes any = Bytes.wrap(bytes);
      assertThat(SessionCommand.fromBytes(any).toBytes()).isEqualTo(any);
    } catch (IllegalArgumentException refused) {
      assertThat(refused).hasMessageNotContaining("null");
    }
  }

  @Example
  @Label("impossible limits and commands are refused")
  void impossible() {
    assertThatIllegalArgumentException().isThrownBy(() -> new SessionLimits(false, 0, 4_096));
    assertThatIllegalArgumentException().isThrownBy(() -> new SessionLimits(false, 1, 511));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new SessionLimits(false, 1 << 20, 1 << 20));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new SessionCommand(id(0), 1, 1, Bytes.EMPTY));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new SessionCommand(id(1), 1, 0, Bytes.EMPTY));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new SessionCommand(id(1), 1, 2, Bytes.EMPTY));
  }
}
