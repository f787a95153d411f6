// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.properties;

import io.quorate.text.UserInput;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** Finds the setting that a name means. */
final class SettingNames {
  /** Settings of clients that nobody would mean as one of a server. */
  private static final List<String> OF_CLIENTS =
      List.of("hedgeAfter", "shareThreadWith", "operator", "identity", "onlyGivenServers");

  private SettingNames() {}

  /**
   * Returns the name as the manual writes it.
   *
   * @throws IllegalArgumentException if there is no such setting; the message suggests one
   */
  static String find(List<String> names, String typed) {
    String wanted = letters(typed).replaceFirst("^quorate", "");
    for (String name : names) {
      if (letters(name).equals(wanted)) {
        return name;
      }
    }
    for (String name : OF_CLIENTS) {
      if (letters(name).equals(wanted.replaceFirst("^(clients?|transport)", ""))) {
        throw UserInput.mistake(
            typed, "is a setting of clients: call " + name + " on RaftClient.Builder");
      }
    }
    String nearest = names.stream()
        .min(Comparator.comparingInt(name -> difference(wanted, name)))
        .orElseThrow();
    // Whoever followed the suggestion would change the server instead of a client.
    if (wanted.startsWith("client") && !resemblesLastPart(wanted, nearest)) {
      throw UserInput.mistake(
          typed, "is no setting of this file, and clients take theirs from RaftClient.Builder");
    }
    throw UserInput.mistake(
        typed,
        difference(wanted, nearest) <= Math.max(1, wanted.length() / 3)
            ? "is no setting: did you mean " + nearest + "?"
            : "is no setting: docs/operate/configuration.md lists the names");
  }

  private static boolean resemblesLastPart(String wanted, String name) {
    String last = letters(name.substring(name.lastIndexOf('.') + 1));
    return last.startsWith(wanted) || edits(wanted, last) <= 1;
  }

  private static String letters(String name) {
    return UserInput.strip(name).toLowerCase(Locale.ROOT).replaceAll("[._-]", "");
  }

  /** Counts a missing or a wrong section, and a name that ends too early, as one mistake. */
  private static int difference(String wanted, String name) {
    String last = letters(name.substring(name.indexOf('.') + 1));
    String wantedLast = wanted.replaceFirst("^(snapshots?|transport|server|node|raft)", "");
    boolean isStart = wantedLast.length() >= 4 && last.startsWith(wantedLast);
    return Math.min(edits(wanted, letters(name)), isStart ? 1 : 1 + edits(wantedLast, last));
  }

  /** Returns the Levenshtein distance. */
  private static int edits(String from, String to) {
    int[] row = new int[to.length() + 1];
    for (int j = 0; j < row.length; j++) {
      row[j] = j;
    }
    for (int i = 1; i <= from.length(); i++) {
      int diagonal = row[0];
      row[0] = i;
      for (int j = 1; j < row.length; j++) {
        int replaced = diagonal + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
        diagonal = row[j];
        row[j] = Math.min(replaced, 1 + Math.min(row[j], row[j - 1]));
      }
    }
    return row[to.length()];
  }
}
