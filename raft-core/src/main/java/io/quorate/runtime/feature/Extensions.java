// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.feature;

import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.model.LogEntry;
import io.quorate.model.UnknownFormatException;
import io.quorate.wire.Fields;
import java.io.IOException;
import java.util.OptionalInt;

/**
 * The rules for extension entries and stored facts that this server cannot handle. It must not pass
 * over them, because its state or its promises would then differ from what the others expect.
 */
public final class Extensions {
  /**
   * A required fact that previews 4 to 9 leave after a crash. It says nothing that a start needs.
   */
  public static final int ABBREVIATED_FAILURES = Fields.FIRST_REQUIRED + 1;

  private Extensions() {}

  /** Returns why this server cannot apply an extension entry of an unknown kind. */
  public static IOException unknown(LogEntry entry) {
    Bytes payload = entry.payload();
    String kind =
        payload.size() < Integer.BYTES ? "" : " " + payload.asByteBuffer().getInt();
    return ofLaterRelease("the extension" + kind + " in entry " + entry.index());
  }

  /**
   * Checks that this release knows all required {@link Fields} among the facts of a group. Only
   * then may it start the node, or repair its log.
   *
   * @throws IOException if it does not, or if the facts cannot be read
   */
  public static void requireKnownFacts(GroupId group, Bytes facts) throws IOException {
    String subject = "the stored state of group " + group.value();
    OptionalInt unknown;
    try {
      unknown = Fields.fromBytes(facts, subject).unknownRequired(ABBREVIATED_FAILURES);
    } catch (IllegalArgumentException e) {
      throw new IOException(e.getMessage(), e);
    }
    if (unknown.isPresent()) {
      throw ofLaterRelease("the required field " + unknown.getAsInt() + " in " + subject);
    }
  }

  private static IOException ofLaterRelease(String what) {
    UnknownFormatException cause = UnknownFormatException.ofNewer(what);
    return new IOException(cause.getMessage(), cause);
  }
}
