// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.peer;

import io.quorate.message.Message;
import io.quorate.model.GroupId;
import io.quorate.transport.netty.NodeAddress;
import java.util.List;

/**
 * The two links to another server.
 *
 * @param bulk link for parts of snapshots, which take long, and for news that must pass a clogged
 *     link
 * @param consensus link for all other messages, which must not wait for parts of snapshots
 */
public record PeerLinks(OutgoingLink consensus, OutgoingLink bulk) {
  OutgoingLink linkFor(Message message) {
    return message.isOutOfBand() ? bulk : consensus;
  }

  /** Changes the addresses of the server; see {@link OutgoingLink#moveTo}. */
  void moveTo(List<NodeAddress> addresses) {
    consensus.moveTo(addresses);
    bulk.moveTo(addresses);
  }

  /** Notes the address that the server has told; see {@link OutgoingLink#toldAt}. */
  void toldAt(NodeAddress address) {
    consensus.toldAt(address);
    bulk.toldAt(address);
  }

  /** Notes that the server is not connected to this one any more. */
  void endAnnouncement() {
    consensus.endAnnouncement();
    bulk.endAnnouncement();
  }

  /** Notes a group that the server has, for the next handshakes. */
  void shares(GroupId group) {
    consensus.shares(group);
    bulk.shares(group);
  }

  /**
   * Connects now and after each loss. The link for parts of snapshots still waits for a message.
   */
  void keepUp() {
    consensus.keepUp();
  }

  /** Disconnects if the link was kept up. From then on, both links connect only to send. */
  void letGo(String why) {
    if (consensus.isKeptUp()) {
      end(why);
    }
  }

  /** Disconnects. */
  void end(String why) {
    consensus.end(why);
    bulk.end(why);
  }

  /** Renews both connections; see {@link ProofRenewal#offer}. */
  void offerProofs() {
    consensus.renewal().ifPresent(ProofRenewal::offer);
    bulk.renewal().ifPresent(ProofRenewal::offer);
  }

  /** Closes both connections if they lack a proof; see {@link ProofRenewal#require}. */
  void requireProofs() {
    consensus.renewal().ifPresent(ProofRenewal::require);
    bulk.renewal().ifPresent(ProofRenewal::require);
  }
}
