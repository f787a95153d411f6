// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.command;

import io.quorate.testing.scenario.cluster.MessageFilter;
import io.quorate.testing.scenario.syntax.GivenOptions;
import io.quorate.testing.scenario.syntax.LineOption;
import io.quorate.testing.scenario.syntax.Range;
import io.quorate.testing.scenario.syntax.SyntaxException;
import io.quorate.testing.scenario.syntax.ValueKinds;
import io.quorate.testing.scenario.syntax.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The options that select messages. */
public final class FilterOptions {
  private static final LineOption<Set<String>> TYPE = LineOption.of(
      "type",
      ValueKinds.choice(
          "PreVote",
          "PreVoteResponse",
          "RequestVote",
          "RequestVoteResponse",
          "AppendEntries",
          "AppendEntriesResponse",
          "InstallSnapshot",
          "InstallSnapshotResponse",
          "CopyEntries",
          "CopiedEntries",
          "Call",
          "WakeUp",
          "Removed",
          "Replaced",
          "ReadIndex",
          "ReadIndexResponse",
          "TimeoutNow"));
  private static final LineOption<Set<String>> ENTRIES =
      LineOption.of("entries", ValueKinds.choice("yes", "no"));
  private static final LineOption<Range> INDEX = LineOption.of("index", ValueKinds.RANGE);
  private static final LineOption<Range> TERM = LineOption.of("term", ValueKinds.RANGE);
  private static final LineOption<Range> MATCH = LineOption.of("match", ValueKinds.RANGE);
  private static final LineOption<Boolean> OK = LineOption.flag("ok");
  private static final LineOption<Boolean> REFUSED = LineOption.flag("refused");

  private FilterOptions() {}

  /** Returns these options and the given ones. */
  static List<LineOption<?>> with(LineOption<?>... others) {
    List<LineOption<?>> all =
        new ArrayList<>(List.of(TYPE, ENTRIES, INDEX, TERM, MATCH, OK, REFUSED));
    all.addAll(List.of(others));
    return all;
  }

  /** Parses a filter such as {@code type=AppendEntries term=2}. */
  public static MessageFilter parse(String filter) throws SyntaxException {
    Words words = Words.of(1, filter);
    GivenOptions options = words.options(with());
    words.end();
    return filter(options);
  }

  /** Returns the filter that the options describe. */
  static MessageFilter filter(GivenOptions options) {
    return new MessageFilter(
        options.get(TYPE),
        options.get(ENTRIES),
        options.get(INDEX),
        options.get(TERM),
        options.get(MATCH),
        options.has(OK),
        options.has(REFUSED));
  }
}
