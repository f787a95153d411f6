// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.feature;

import io.quorate.message.BacklogMessage;
import io.quorate.message.ExtensionMessage;
import io.quorate.message.PatienceMessage;
import io.quorate.message.ReadQuestion;
import io.quorate.message.StateCheck;
import io.quorate.message.WaitMessage;
import io.quorate.spi.LogStorage;
import io.quorate.spi.Transport;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An ability that not every server has, because of its release, its transport or its storage.
 * {@link MemberFeatures} tells which members have it.
 */
public enum Feature {
  /** The server receives extension messages. */
  EXTENSION_MESSAGES(0, false),

  /** The server stores facts and extension entries. */
  EXTENSION_STORAGE(1, true),

  /** The server takes part in the decision whose state is wrong. */
  STATE_VERDICTS(2, false),

  /** The server starts from a snapshot without the state, if a database has that. */
  LIGHT_SNAPSHOTS(3, false),

  /** The server applies commands with idempotency keys. */
  KEYS(4, true),

  /** The server tells a slow follower how far the other servers have come. */
  BACKLOGS(5, false),

  /** The server tells a coalescing follower later of commits. The frozen formats have this name. */
  PATIENCE(6, false),

  /** The server knows the request to spread the leaders by priority. */
  SPREAD_BY_PRIORITY(16, false),

  /** The server tells its status to a member that asks on behalf of a client. */
  STATUS_RELAY(10, false),

  /** The server tells whether its work waits, and helps to replace a slow leader. */
  WAITS(11, false),

  /** The server understands a question for a read index that names the sender's disk. */
  READ_QUESTIONS(12, false);

  /** Position in {@link #toBits}. It never changes, and never gets a second meaning. */
  private final int bit;

  private final boolean needsStorage;

  Feature(int bit, boolean needsStorage) {
    this.bit = bit;
    this.needsStorage = needsStorage;
  }

  /** Returns the features of a server with these parts. Others learn them only by messages. */
  public static Set<Feature> of(Transport transport, LogStorage storage) {
    Set<Feature> features = EnumSet.allOf(Feature.class);
    features.removeIf(feature ->
        !transport.supportsExtensions() || (feature.needsStorage && !storage.supportsExtensions()));
    return features;
  }

  /**
   * Returns the feature whose part of a group's core handles this message, or null if none does.
   */
  public static @Nullable Feature handling(ExtensionMessage message) {
    if (ReadQuestion.isIn(message)) {
      return READ_QUESTIONS;
    } else if (StateCheck.isIn(message)) {
      return STATE_VERDICTS;
    } else if (BacklogMessage.isIn(message)) {
      return BACKLOGS;
    } else if (WaitMessage.typeOf(message) != null) {
      return WAITS;
    }
    return PatienceMessage.isIn(message) ? PATIENCE : null;
  }

  static long toBits(Set<Feature> features) {
    return features.stream().mapToLong(feature -> 1L << feature.bit).sum();
  }

  /** Returns the features in these bits, without those that only a later release knows. */
  static Set<Feature> ofBits(long bits) {
    Set<Feature> features = EnumSet.allOf(Feature.class);
    features.removeIf(feature -> (bits & (1L << feature.bit)) == 0);
    return features;
  }
}
