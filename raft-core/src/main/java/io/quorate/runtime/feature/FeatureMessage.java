// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.feature;

import io.quorate.message.ExtensionMessage;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.wire.ExtensionKinds;
import io.quorate.wire.Fields;
import io.quorate.wire.WireReader;
import io.quorate.wire.WireWriter;
import java.util.Set;

/**
 * The content of the question which features a server has, and of the answer.
 *
 * <pre>
 *   time of the question (8)  features of the sender (8)  {@link Fields}
 * </pre>
 *
 * @param askedAt time of the question, on the clock of the server that has asked
 */
record FeatureMessage(long askedAt, Set<Feature> features) {
  /** {@link ExtensionMessage#kind} of the question. */
  static final int QUESTION = ExtensionKinds.FEATURE_QUESTION;

  /** {@link ExtensionMessage#kind} of the answer. */
  static final int ANSWER = ExtensionKinds.FEATURE_ANSWER;

  private static final String SUBJECT = "the list of features";

  ExtensionMessage toMessage(NodeId from, NodeId to, int kind) {
    WireWriter out = new WireWriter(20).putLong(askedAt).putLong(Feature.toBits(features));
    return new ExtensionMessage(
        LogId.OF_SERVER, from, to, 0, kind, Fields.NONE.writeTo(out).toBytes());
  }

  /**
   * Returns the content of a message.
   *
   * @throws IllegalArgumentException if it is invalid, or needs a later release
   */
  static FeatureMessage of(ExtensionMessage message) {
    WireReader in = new WireReader(message.content(), SUBJECT);
    FeatureMessage content = new FeatureMessage(in.getLong(), Feature.ofBits(in.getLong()));
    Fields.read(in).requireKnown(SUBJECT);
    in.end();
    return content;
  }
}
