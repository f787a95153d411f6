// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.hook;

/** The rules by which Quorate's own state machines apply the entries of a log. */
public enum Rules {
  /** The rules of the logs of previews 8 and 9, which hold until a leader finishes the upgrade. */
  PREVIEW_9,

  /** The rules of a new group, and of an upgraded one from the end of its upgrade on. */
  CURRENT
}
