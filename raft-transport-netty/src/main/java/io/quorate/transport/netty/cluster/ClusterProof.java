// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.cluster;

import com.google.protobuf.ByteString;
import io.quorate.model.ClusterNumber;
import io.quorate.transport.netty.proto.Challenge;
import io.quorate.transport.netty.proto.Hello;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The proof that one end of a connection knows the secret of the cluster. It is an HMAC-SHA256 with
 * the secret as its key. It covers the lane, the ids of both servers, and a random value of each.
 */
public final class ClusterProof {
  private static final String ALGORITHM = "HmacSHA256";
  private static final byte OF_CALLER = 1;
  private static final byte OF_CALLED = 2;

  private ClusterProof() {}

  /**
   * Loads the algorithm. Its first use may verify the signed jars of other security providers,
   * which takes seconds on a busy machine. The network's thread would answer no ping meanwhile.
   */
  public static void prepare() {
    try {
      var _ = Mac.getInstance(ALGORITHM);
    } catch (GeneralSecurityException _) {
      // A server without peers needs no proof, and any other one reports this in its handshake.
    }
  }

  /** Returns the proof of the caller, or an empty string if it does not know the secret. */
  public static ByteString ofCaller(ClusterNumber cluster, Hello hello, Challenge challenge) {
    return proof(OF_CALLER, cluster, hello, challenge);
  }

  /** Returns the proof of the called server, or an empty string if it does not know the secret. */
  public static ByteString ofCalled(ClusterNumber cluster, Hello hello, Challenge challenge) {
    return proof(OF_CALLED, cluster, hello, challenge);
  }

  /**
   * Compares two proofs in constant time, so that the time does not reveal the first difference.
   */
  public static boolean isValid(ByteString proof, ByteString expected) {
    return !expected.isEmpty()
        && MessageDigest.isEqual(proof.toByteArray(), expected.toByteArray());
  }

  private static ByteString proof(
      byte side, ClusterNumber cluster, Hello hello, Challenge challenge) {
    if (!cluster.isKnown()) {
      return ByteString.EMPTY;
    }
    byte[] key =
        ByteBuffer.allocate(16).putLong(cluster.high()).putLong(cluster.low()).array();
    try {
      Mac mac = Mac.getInstance(ALGORITHM);
      mac.init(new SecretKeySpec(key, ALGORITHM));
      mac.update(side);
      mac.update((byte) hello.getLane().getNumber());
      update(mac, ByteString.copyFrom(hello.getNodeId(), StandardCharsets.UTF_8));
      update(mac, ByteString.copyFrom(challenge.getNodeId(), StandardCharsets.UTF_8));
      update(mac, hello.getIntroduction().getNonce());
      update(mac, challenge.getIntroduction().getNonce());
      return ByteString.copyFrom(mac.doFinal());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java runtime has " + ALGORITHM, e);
    }
  }

  /** Adds a part with its length, so that different parts never give the same bytes. */
  private static void update(Mac mac, ByteString part) {
    mac.update(ByteBuffer.allocate(4).putInt(part.size()).array());
    mac.update(part.asReadOnlyByteBuffer());
  }
}
