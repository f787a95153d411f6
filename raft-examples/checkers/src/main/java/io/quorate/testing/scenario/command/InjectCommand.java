// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.command;

import io.quorate.message.Message;
import io.quorate.message.types.AppendEntries;
import io.quorate.message.types.AppendEntriesResponse;
import io.quorate.message.types.FollowerReport;
import io.quorate.message.types.InstallSnapshot;
import io.quorate.message.types.PreVote;
import io.quorate.message.types.PreVoteResponse;
import io.quorate.message.types.RequestVote;
import io.quorate.message.types.RequestVoteResponse;
import io.quorate.message.types.TimeoutNow;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.testing.scenario.cluster.Node;
import io.quorate.testing.scenario.cluster.NumberedEntries;
import io.quorate.testing.scenario.cluster.Snapshot;
import io.quorate.testing.scenario.syntax.GivenOptions;
import io.quorate.testing.scenario.syntax.LineOption;
import io.quorate.testing.scenario.syntax.LinkRef;
import io.quorate.testing.scenario.syntax.SyntaxException;
import io.quorate.testing.scenario.syntax.ValueKinds;
import io.quorate.testing.scenario.syntax.Words;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The command {@code inject}: a node receives a message that the scenario made up.
 *
 * <pre>
 *   PreVote|RequestVote term=8 last=ID [transfer]
 *   PreVoteResponse|RequestVoteResponse term=8 ok|refused
 *   PreVoteResponse term=8 refused removed=N
 *   AppendEntries term=8 prev=ID [entries=TERMS] [commit=N]
 *   AppendEntriesResponse term=8 ok match=N
 *   AppendEntriesResponse term=8 refused prev=ID last=ID
 *   InstallSnapshot term=8 last=ID voters=… [outgoing=…] [learners=…] [next-learners=…]
 *   TimeoutNow term=8
 * </pre>
 *
 * <ul>
 *   <li>The {@code term} of a vote request is the one for which the node campaigns.
 *   <li>{@code removed=N} says that the asking node has not been a member since the configuration
 *       at index N.
 *   <li>{@code prev} of a rejection is the previous entry of the request, and {@code last} the end
 *       of the sender's log.
 *   <li>Entries and snapshots have the same content as with {@code log}.
 *   <li>An answer gets the session and the round of the newest request that its receiver has sent
 *       to its sender.
 * </ul>
 */
final class InjectCommand {
  private static final LineOption<Long> TERM = LineOption.required("term", ValueKinds.NUMBER);
  private static final LineOption<EntryId> LAST = LineOption.required("last", ValueKinds.ID);
  private static final LineOption<EntryId> PREV = LineOption.required("prev", ValueKinds.ID);
  private static final LineOption<EntryId> MAYBE_LAST = LineOption.of("last", ValueKinds.ID);
  private static final LineOption<EntryId> MAYBE_PREV = LineOption.of("prev", ValueKinds.ID);
  private static final LineOption<Long> MATCH = LineOption.of("match", ValueKinds.NUMBER);
  private static final LineOption<List<Long>> ENTRIES = LineOption.of("entries", ValueKinds.TERMS);
  private static final LineOption<Long> COMMIT = LineOption.of("commit", ValueKinds.NUMBER);
  private static final LineOption<Long> REMOVED = LineOption.of("removed", ValueKinds.NUMBER);
  private static final LineOption<Boolean> TRANSFER = LineOption.flag("transfer");
  private static final LineOption<Boolean> OK = LineOption.flag("ok");
  private static final LineOption<Boolean> REFUSED = LineOption.flag("refused");

  private static final List<String> TYPES = List.of(
      "PreVote",
      "RequestVote",
      "PreVoteResponse",
      "RequestVoteResponse",
      "AppendEntries",
      "AppendEntriesResponse",
      "InstallSnapshot",
      "TimeoutNow");

  /** Creates the message when the command runs. */
  @FunctionalInterface
  private interface Factory {
    Message create(ScenarioContext context, NodeId from, Node to);
  }

  private InjectCommand() {}

  static ScenarioCommand parse(Words words) throws SyntaxException {
    LinkRef link = words.take(ValueKinds.ONE_LINK);
    String type = words.oneOf(TYPES);
    Factory factory = switch (type) {
      case "PreVote", "RequestVote" -> request(words, type.equals("PreVote"));
      case "PreVoteResponse", "RequestVoteResponse" ->
        answer(words, type.equals("PreVoteResponse"));
      case "AppendEntries" -> append(words);
      case "AppendEntriesResponse" -> appendAnswer(words);
      case "InstallSnapshot" -> snapshot(words);
      default -> timeoutNow(words);
    };
    return context -> {
      Node receiver = context.node(Objects.requireNonNull(link.to()));
      NodeId sender = context.id(Objects.requireNonNull(link.from()));
      Message message = factory.create(context, sender, receiver);
      context.driver().inject(receiver, message, snapshotOf(message));
    };
  }

  private static Factory request(Words words, boolean pre) throws SyntaxException {
    GivenOptions options = words.options(TERM, LAST, TRANSFER);
    long term = options.need(TERM);
    EntryId last = options.need(LAST);
    boolean transfer = options.has(TRANSFER);
    // Only a RequestVote can belong to a leadership transfer. A PreVote ignores the flag.
    return (context, from, to) -> pre
        ? new PreVote(LogId.FIRST, from, to.id(), term, last)
        : new RequestVote(LogId.FIRST, from, to.id(), term, last, transfer);
  }

  private static Factory answer(Words words, boolean pre) throws SyntaxException {
    GivenOptions options =
        pre ? words.options(TERM, OK, REFUSED, REMOVED) : words.options(TERM, OK, REFUSED);
    long term = options.need(TERM);
    boolean ok = isOk(words, options);
    long removed = options.get(REMOVED, 0L);
    return (context, from, to) -> pre
        ? new PreVoteResponse(LogId.FIRST, from, to.id(), term, ok, 0, removed)
        : new RequestVoteResponse(LogId.FIRST, from, to.id(), term, ok, 0);
  }

  /**
   * Returns whether the response is {@code ok}. The line must say either that or {@code refused}.
   */
  private static boolean isOk(Words words, GivenOptions options) throws SyntaxException {
    if (options.has(OK) == options.has(REFUSED)) {
      throw words.problem("either ok or refused");
    }
    return options.has(OK);
  }

  private static Factory append(Words words) throws SyntaxException {
    GivenOptions options = words.options(TERM, PREV, ENTRIES, COMMIT);
    long term = options.need(TERM);
    EntryId previous = options.need(PREV);
    List<Long> terms = options.get(ENTRIES, List.of());
    long commit = options.get(COMMIT, 0L);
    return (context, from, to) -> new AppendEntries(
        LogId.FIRST,
        from,
        to.id(),
        term,
        1,
        previous,
        NumberedEntries.entriesAfter(previous.index(), terms),
        commit,
        0);
  }

  private static Factory appendAnswer(Words words) throws SyntaxException {
    GivenOptions options = words.options(TERM, OK, REFUSED, MATCH, MAYBE_PREV, MAYBE_LAST);
    long term = options.need(TERM);
    AppendEntriesResponse.Result result;
    if (isOk(words, options)) {
      if (!options.has(MATCH) || options.has(MAYBE_PREV) || options.has(MAYBE_LAST)) {
        throw words.problem("match= alone with ok");
      }
      result = new AppendEntriesResponse.Accepted(options.need(MATCH));
    } else {
      if (options.has(MATCH) || !options.has(MAYBE_PREV) || !options.has(MAYBE_LAST)) {
        throw words.problem("prev= and last= with refused");
      }
      EntryId previous = options.need(MAYBE_PREV);
      result =
          new AppendEntriesResponse.Refused(previous, hint(previous, options.need(MAYBE_LAST)));
    }
    return (context, from, to) -> {
      AppendEntries request = context.cluster().network().newestAppend(to.id(), from);
      return new AppendEntriesResponse(
          LogId.FIRST,
          from,
          to.id(),
          term,
          request == null ? 0 : request.session(),
          request == null ? 0 : request.round(),
          result,
          0,
          FollowerReport.NONE);
    };
  }

  /**
   * Returns the hint that a follower sends when it refuses entries: its last entry at or before the
   * refused position whose term is not later. Only the end of the follower's log is known here, so
   * the result is an approximation.
   */
  private static EntryId hint(EntryId previous, EntryId last) {
    if (last.term() <= previous.term()) {
      long index = Math.min(last.index(), previous.index());
      return index == 0 ? EntryId.NONE : new EntryId(index, last.term());
    }
    long index = Math.min(last.index(), previous.index()) - 1;
    return index <= 0 ? EntryId.NONE : new EntryId(index, previous.term());
  }

  private static Factory snapshot(Words words) throws SyntaxException {
    GivenOptions options = words.options(
        TERM,
        LAST,
        NodeOptions.NEEDED_VOTERS,
        NodeOptions.OUTGOING,
        NodeOptions.LEARNERS,
        NodeOptions.NEXT_LEARNERS);
    long term = options.need(TERM);
    EntryId last = options.need(LAST);
    return (context, from, to) -> {
      ClusterConfiguration configuration =
          to.setup().config().withAutoLeave(NodeOptions.configuration(options));
      SnapshotMetadata metadata =
          new SnapshotMetadata(last, context.cluster().known(configuration), last.index());
      return new InstallSnapshot(LogId.FIRST, from, to.id(), term, 1, metadata);
    };
  }

  private static @Nullable Snapshot snapshotOf(Message message) {
    return message instanceof InstallSnapshot install
        ? NumberedEntries.snapshot(install.snapshot())
        : null;
  }

  private static Factory timeoutNow(Words words) throws SyntaxException {
    long term = words.options(TERM).need(TERM);
    return (context, from, to) -> new TimeoutNow(LogId.FIRST, from, to.id(), term);
  }
}
