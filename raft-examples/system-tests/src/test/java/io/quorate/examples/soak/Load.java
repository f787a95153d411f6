// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.soak;

/** The kinds of runs. Each writer sends up to 40 commands a second. */
enum Load {
  /** A few groups get most of the large commands, and every fourth group is idle. */
  SKEWED(Sequences.WRITERS, 32 << 10),

  /** Each group has its own writer of small commands, and another program fills the disks. */
  BUSY(Catalog.GROUPS, 2 << 10);

  final int writers;
  final int maxCommandBytes;

  Load(int writers, int maxCommandBytes) {
    this.writers = writers;
    this.maxCommandBytes = maxCommandBytes;
  }
}
