// SPDX-License-Identifier: Apache-2.0
package io.quorate.client;

import io.quorate.client.ClientResponse.Outcome;
import io.quorate.model.Bytes;
import io.quorate.model.EntryId;
import io.quorate.model.Fork;
import io.quorate.model.internal.ForkPoint;
import io.quorate.wire.WireReader;
import io.quorate.wire.WireWriter;

/**
 * The log of a server on which an operator could force a configuration. A client compares those of
 * all remaining servers, and chooses the one that has most.
 *
 * @param last last entry that the server would keep
 * @param fork number of the {@link Fork} that the server follows
 * @param corrects whether the server would replace a forced configuration that no other server has
 */
public record ForcedConfigurationCandidate(EntryId last, long fork, boolean corrects) {
  /** Returns the candidate for a server with this place for a forced configuration. */
  public static ForcedConfigurationCandidate of(ForkPoint point) {
    return new ForcedConfigurationCandidate(point.last(), point.known().number(), point.corrects());
  }

  /** Returns whether this log may contain committed entries that the other one lacks. */
  public boolean hasMoreThan(ForcedConfigurationCandidate other) {
    if (fork == other.fork && corrects != other.corrects) {
      return false; // The fork has no leader yet, so both have only what was there before.
    }
    return origin() == other.origin()
        ? !other.last.isAtLeastAsUpToDateAs(last)
        : !corrects && fork >>> 32 == other.origin();
  }

  /** Returns whether to force the configuration on this log rather than on the other one. */
  public boolean isBetterThan(ForcedConfigurationCandidate other) {
    return hasMoreThan(other) || (corrects && !other.corrects && !other.hasMoreThan(this));
  }

  /** Returns whether the other server could follow a configuration that is forced on this log. */
  public boolean isOpenTo(ForcedConfigurationCandidate other) {
    return fork == other.fork || (corrects && origin() == other.origin() && !other.corrects);
  }

  /**
   * Returns the lower half of a fork's number, which identifies the fork. It is the fork of the
   * last entry that the server would keep.
   */
  private long origin() {
    return corrects ? fork >>> 32 : fork & 0xFFFFFFFFL;
  }

  /** Returns the answer to {@link ClientRequest.OfferFork}. Further facts go into its fields. */
  public ClientResponse toResponse() {
    Bytes content = new WireWriter().putLong(fork).putBoolean(corrects).toBytes();
    return new ClientResponse(Outcome.DONE, last.index(), last.term(), content);
  }

  /**
   * Returns the candidate in an answer.
   *
   * @throws IllegalArgumentException if the answer contains no candidate
   */
  public static ForcedConfigurationCandidate of(ClientResponse response) {
    WireReader in = new WireReader(response.content(), "the offer of a log");
    EntryId last = new EntryId(response.index(), response.term());
    ForcedConfigurationCandidate candidate =
        new ForcedConfigurationCandidate(last, in.getLong(), in.getBoolean());
    in.end();
    return candidate;
  }
}
