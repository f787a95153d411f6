// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.torture;

import java.util.Random;

/**
 * The Raft groups of each server. They share its links and its disk, and have their own leaders.
 */
enum Group {
  /** The {@link KeyValueStore}. */
  STORE(0),
  /** The locks, counters and maps. */
  STRUCTURES(1);

  final long id;

  Group(long id) {
    this.id = id;
  }

  static Group draw(Random random) {
    return random.nextBoolean() ? STORE : STRUCTURES;
  }
}
