// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.torture;

/** The outcome of a request to a server. */
public enum Outcome {
  OK("ok"),
  REFUSED("fail"),
  UNKNOWN("unknown");

  private final String historyType;

  Outcome(String historyType) {
    this.historyType = historyType;
  }

  /** Returns the outcome of an answer of {@link ServerMain}. */
  public static Outcome of(String answer) {
    return answer.startsWith("ok") ? OK : answer.startsWith("refused") ? REFUSED : UNKNOWN;
  }

  /** Returns the type of the event with which a history records this outcome. */
  String historyType() {
    return historyType;
  }
}
