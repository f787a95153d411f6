// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.command;

import io.quorate.testing.scenario.cluster.MessageFilter;
import io.quorate.testing.scenario.syntax.GivenOptions;
import io.quorate.testing.scenario.syntax.Option;
import io.quorate.testing.scenario.syntax.Range;
import io.quorate.testing.scenario.syntax.SyntaxException;
import io.quorate.testing.scenario.syntax.ValueKinds;
import io.quorate.testing.scenario.syntax.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The options that select messages. */
public final class FilterOptions {
  private static final Option<Set<String>> TYPE = Option.of(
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
          "ReadIndex",
          "ReadIndexResponse",
          "TimeoutNow"));
  private static final Option<Set<String>> ENTRIES =
      Option.of("entries", ValueKinds.choice("yes", "no"));
  private static final Option<Range> INDEX = Option.of("index", ValueKinds.RANGE);
  private static final Option<Range> TERM = Option.of("term", ValueKinds.RANGE);
  private static final Option<Range> MATCH = Option.of("match", ValueKinds.RANGE);
  private static final Option<Boolean> OK = Option.flag("ok");
  private static final Option<Boolean> REFUSED = Option.flag("refused");

  private FilterOptions() {}

  /** Returns these options and the given ones. */
  static List<Option<?>> with(Option<?>... others) {
    List<Option<?>> all = new ArrayList<>(List.of(TYPE, ENTRIES, INDEX, TERM, MATCH, OK, REFUSED));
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
