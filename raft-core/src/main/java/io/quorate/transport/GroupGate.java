// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport;

import io.quorate.model.Bytes;
import io.quorate.model.ClusterNumber;
import io.quorate.model.ClusterView;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.wire.WireReader;
import io.quorate.wire.WireWriter;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Writes and judges the credentials in the packets of one group, for one view of its cluster. Safe
 * for use by any thread.
 */
final class GroupGate {
  private static final String HMAC = "HmacSHA256";
  private static final int PROOF_BYTES = 16;

  /** The relation of a packet's sender to this server's cluster. */
  enum Sender {
    /** It has proved the secret, or both are first voters of a cluster without one. */
    ACCEPTED,
    /** It has proved the secret in this server's configuration, which is therefore final. */
    CONFIRMS_SECRET,
    /** It is a member that has not learned the secret yet. */
    LACKS_SECRET,
    /** It knows a secret, and this server knows none. */
    MAY_TELL_SECRET,
    /** Both know secrets, and they differ. */
    OTHER_SECRET,
    REFUSED
  }

  private record Direction(NodeId from, NodeId to) {}

  final ClusterView view;

  private final GroupId group;
  private final Map<Direction, Bytes> proofs = new ConcurrentHashMap<>();

  GroupGate(GroupId group, ClusterView view) {
    this.group = group;
    this.view = view;
  }

  /** Returns the secret. Until it is final, that is the one in the configuration, if any. */
  ClusterNumber secret() {
    return view.cluster().isKnown() ? view.cluster() : view.configuration().cluster();
  }

  /** Returns whether this server would form a cluster unless it hears of an existing one. */
  boolean isEmptySeed() {
    return view.isNew() && !view.cluster().isKnown() && view.configuration().isVoter(view.self());
  }

  Packet packet(int type, NodeId to, Bytes content) {
    Bytes proof = view.cluster().isKnown() ? proof(view.self(), to) : Bytes.EMPTY;
    Packet.Credentials own =
        new Packet.Credentials(proof, view.diskId(), view.diskOf(to), view.isNew());
    return new Packet(type, group, view.self(), to, own, content);
  }

  Packet hello(NodeId to) {
    return packet(Packet.HELLO, to, Bytes.EMPTY);
  }

  /** Returns the answer to a member that lacks the secret. */
  Packet secretFor(Packet question) {
    WireWriter out = new WireWriter().putLong(question.credentials().disk());
    return packet(Packet.SECRET, question.from(), putSecret(out));
  }

  /** Returns the secret in an answer, or null if this server asked from an earlier disk. */
  @Nullable
  ClusterNumber secretIn(Packet answer) {
    WireReader in = new WireReader(answer.content(), "the secret");
    long askingDisk = in.getLong();
    ClusterNumber told = new ClusterNumber(in.getLong(), in.getLong());
    return askingDisk == view.diskId() && told.isKnown() ? told : null;
  }

  Sender judge(Packet packet) {
    Packet.Credentials other = packet.credentials();
    boolean hasSecret = !other.proof().isEmpty();
    boolean isProved = hasSecret
        && secret().isKnown()
        && MessageDigest.isEqual(
            proof(packet.from(), view.self()).toByteArray(), other.proof().toByteArray());
    if (hasSecret && view.cluster().isKnown()) {
      return isProved ? Sender.ACCEPTED : Sender.OTHER_SECRET;
    } else if (isProved) {
      return Sender.CONFIRMS_SECRET;
    }
    // No handshake has let the sender judge this server, so its half of the check happens here.
    long expectedDisk = view.diskOf(packet.from());
    if (expectedDisk != 0
        && expectedDisk != other.disk()
        && !other.isNew()
        && !(hasSecret && view.isNew())) {
      return Sender.REFUSED;
    }
    return switch (view.judge(hasSecret, /* proved= */ false, other.knownDisk())) {
      case HEARD -> Sender.ACCEPTED;
      case OTHER_CLUSTER -> Sender.REFUSED;
      case NUMBER_MISSING -> hasSecret ? Sender.MAY_TELL_SECRET : withoutSecret(packet.from());
    };
  }

  private Sender withoutSecret(NodeId sender) {
    return view.cluster().isKnown() && view.configuration().isMember(sender)
        ? Sender.LACKS_SECRET
        : Sender.REFUSED;
  }

  /** Returns a proof that no other sender can use, so that it needs no nonce. */
  private Bytes proof(NodeId from, NodeId to) {
    return proofs.computeIfAbsent(new Direction(from, to), this::sign);
  }

  private Bytes sign(Direction direction) {
    WireWriter signed =
        new WireWriter().putLong(group.value()).putNode(direction.from).putNode(direction.to);
    try {
      Mac mac = Mac.getInstance(HMAC);
      mac.init(new SecretKeySpec(putSecret(new WireWriter()).toByteArray(), HMAC));
      return Bytes.wrap(mac.doFinal(signed.toBytes().toByteArray()), 0, PROOF_BYTES);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this JVM lacks " + HMAC, e);
    }
  }

  private Bytes putSecret(WireWriter out) {
    return out.putLong(secret().high()).putLong(secret().low()).toBytes();
  }
}
