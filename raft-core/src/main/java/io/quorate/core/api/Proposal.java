// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.api;

import io.quorate.model.Bytes;
import io.quorate.model.EntryKind;
import io.quorate.model.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * A command for the log. The core names this object when it reports the outcome, and reads only its
 * bytes.
 */
public interface Proposal {
  /** Returns the encoded command. */
  Bytes command();

  /** Returns the kind of the entry, which must be none that the core reads itself. */
  default EntryKind kind() {
    return EntryKind.COMMAND;
  }

  /** Returns the member that has sent the command to this leader, or null if there is none. */
  default @Nullable NodeId sender() {
    return null;
  }
}
