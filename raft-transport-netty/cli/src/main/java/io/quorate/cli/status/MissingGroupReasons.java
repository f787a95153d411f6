// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.status;

import io.quorate.model.NodeId;
import io.quorate.spi.Unreachable.Cause;
import io.quorate.transport.netty.overview.Overview;
import io.quorate.transport.netty.overview.Overview.Unanswered;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The reasons why an overview may lack groups. No server has a list of all groups. */
public final class MissingGroupReasons {
  private MissingGroupReasons() {}

  /** Returns a sentence for each list that is cut, and for each failed --server. */
  public static List<String> of(Overview overview) {
    return of(overview, overview.unanswered());
  }

  /**
   * Returns the gaps for the removal or replacement of a server, which need not answer.
   *
   * @param warn gets a sentence for each failed --server that counts as that server
   */
  public static List<String> without(NodeId old, Overview overview, Consumer<String> warn) {
    List<Unanswered> others = new ArrayList<>(overview.unanswered());
    // After a replacement, no configuration has the address of the old server.
    boolean isKnown = overview.addresses().containsKey(old) || overview.silent().containsKey(old);
    List<Unanswered> excused = isKnown
        ? others.stream().filter(given -> old.equals(given.member())).toList()
        : others.stream().filter(given -> given.member() == null).limit(1).toList();
    for (Unanswered given : excused) {
      warn.accept(given.address() + " does not answer, and is taken for " + old
          + ". Groups that only this server runs are left out.");
    }
    others.removeAll(excused);
    return of(overview, others);
  }

  /** Returns a sentence for each server that has answered, but has not told all its groups. */
  public static List<String> ofCutLists(Overview overview) {
    return of(overview, List.of());
  }

  /** Returns a sentence for each --server that is no known member and has told no groups. */
  public static List<String> ofStrangers(Overview overview) {
    Stream<String> failed = overview.unanswered().stream()
        .filter(given -> given.member() == null)
        .map(MissingGroupReasons::describe);
    return failed.toList();
  }

  private static List<String> of(Overview overview, List<Unanswered> unanswered) {
    Stream<String> cut = overview.silent().entrySet().stream()
        .filter(server -> overview.addresses().containsKey(server.getKey()))
        .map(server -> server.getKey() + " has not told all its groups (" + server.getValue()
            + "). Repeat the command, if necessary with a longer --timeout.");
    return Stream.concat(cut, unanswered.stream().map(MissingGroupReasons::describe))
        .toList();
  }

  private static String describe(Unanswered given) {
    if (given.reason().cause() == Cause.WRONG_SERVER) {
      return given.reason()
          + ". That server runs, so check --identity, or leave its address out of --server.";
    }
    return given.address() + " (" + Objects.toString(given.member(), "no known member")
        + ") does not answer, and may have further groups (" + given.reason()
        + "). Start it, or leave it out of --server if it has no groups of its own."
        + (given.member() == null
            ? " If a forced configuration has left it out, do not start it with its old data."
            : "");
  }
}
