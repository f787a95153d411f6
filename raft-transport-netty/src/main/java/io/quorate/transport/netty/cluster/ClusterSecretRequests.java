// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.cluster;

import com.google.protobuf.ByteString;
import io.quorate.model.ClusterNumber;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.proto.ClusterTold;
import io.quorate.transport.netty.proto.Introduction;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The questions for the secrets of clusters. A server that has no secret in common with another one
 * learns its first secret in a handshake:
 *
 * <ol>
 *   <li>The server sends a random question to each server to which it connects.
 *   <li>A member remembers the question. It connects to the address that the configuration names
 *       for the server, and sends the secret together with the question.
 *   <li>The server accepts only a secret that comes with its own question. So a stranger cannot
 *       tell it a wrong secret, and the member tells the secret to nobody else.
 * </ol>
 *
 * <p>After that, {@code AcceptedGroups} learns the secrets of further groups from the same servers.
 *
 * <p>A server whose log contains the uncommitted secret also learns it from any member that proves
 * it. A member does not tell the secret to a server that knows it on another disk, because that
 * server comes from an earlier cluster.
 *
 * <p>Safe for use by any thread.
 */
public final class ClusterSecretRequests {
  private static final int RANDOM_BYTES = 16;

  /**
   * Largest number of questions in the name of one server. Somebody else may use the name of the
   * server, and must not displace the server's own question. So there is at most one question for
   * each address.
   */
  private static final int MAX_QUESTIONS = 4;

  private static final SecureRandom RANDOM = new SecureRandom();

  private final ByteString question = random();
  private final Predicate<NodeId> isMember;

  /** Questions by server and by address. The first question is answered next. */
  private final Map<NodeId, Map<String, ByteString>> questions = new HashMap<>();

  /**
   * Creates an object without questions of others.
   *
   * @param isMember returns whether a server is a member of any group of this server
   */
  ClusterSecretRequests(Predicate<NodeId> isMember) {
    this.isMember = isMember;
  }

  public static ByteString random() {
    byte[] bytes = new byte[RANDOM_BYTES];
    RANDOM.nextBytes(bytes);
    return ByteString.copyFrom(bytes);
  }

  /**
   * Returns the question of this server, or an empty string if it knows the secret. Send it only to
   * servers at configured or given addresses, because anybody who knows the question can tell this
   * server any secret.
   */
  public ByteString questionFor(GroupView own) {
    return own.hasSecret() ? ByteString.EMPTY : question;
  }

  /**
   * Remembers the question of a member that does not know the secret. A server that waits to be
   * added asks again in each handshake.
   *
   * <p>The question counts even if this server does not know the secret yet. The first voters of a
   * new cluster accept each other's connections, and need not ask again while these stay open.
   *
   * @param host address from which the question came
   */
  public void note(GroupView own, NodeId asking, String host, ByteString asked) {
    // A new server with thousands of groups cannot know to which of them it has been added.
    boolean isKnown = own.view().configuration().isMember(asking) || isMember.test(asking);
    if (asked.size() != RANDOM_BYTES || !isKnown) {
      return;
    }
    synchronized (questions) {
      if (!questions.containsKey(asking)) {
        // Forget the questions of former members.
        questions.keySet().removeIf(isMember.negate());
      }
      Map<String, ByteString> known = questions.computeIfAbsent(asking, _ -> new LinkedHashMap<>());
      known.put(host, asked);
      if (known.size() > MAX_QUESTIONS) {
        known.remove(known.keySet().iterator().next());
      }
    }
  }

  /** Returns the secret for a member that has asked for it, or null if the member has not asked. */
  @Nullable
  public ClusterTold answerTo(NodeId member, GroupView own) {
    if (!own.hasSecret() || !own.view().configuration().isMember(member)) {
      return null;
    }
    synchronized (questions) {
      Map<String, ByteString> asked = questions.get(member);
      if (asked == null) {
        return null;
      }
      // Move the question to the end, so that the next attempt answers the next one.
      Map.Entry<String, ByteString> first = asked.entrySet().iterator().next();
      String host = first.getKey();
      ByteString next = first.getValue();
      asked.remove(host);
      asked.put(host, next);
      return ClusterTold.newBuilder()
          .setHigh(own.cluster().high())
          .setLow(own.cluster().low())
          .setQuestion(next)
          .build();
    }
  }

  /** Returns the secret that a member has told, or null if this server does not accept it. */
  @Nullable
  public ClusterNumber takenFrom(Introduction member, GroupView own, ClusterTold told) {
    ClusterNumber cluster = new ClusterNumber(told.getHigh(), told.getLow());
    if (own.hasSecret()) {
      // This server has learned the secret since its challenge, perhaps from its own disk. So the
      // answer is a proof, even if an earlier process has asked. The comparison takes constant
      // time.
      long difference = (cluster.high() ^ own.cluster().high())
          | (cluster.low() ^ own.cluster().low());
      return difference == 0 ? cluster : null;
    }
    boolean taken = cluster.isKnown()
        && told.getQuestion().equals(question)
        && own.view().mayBelongWith(member.getKnownDisk());
    return taken ? cluster : null;
  }
}
