// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.modelcheck;

/**
 * One step of a cluster.
 *
 * @param server position of the server that takes part
 * @param subject number of the event; a message has the number of the event in which it arrives
 * @param late whether the writes that follow wait
 */
record Transition(Kind kind, int server, int subject, boolean late) {
  enum Kind {
    /** An event other than the arrival of a message. */
    EVENT,
    /** A message arrives. */
    DELIVER,
    /** A message arrives, and a copy stays in flight. */
    DUPLICATE,
    /** A message is lost. */
    DROP
  }
}
