// SPDX-License-Identifier: Apache-2.0
package io.quorate.model;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The reader of configurations in format 2, which preview 1 stored. They have no cluster number, no
 * version of the commands and no attributes.
 *
 * <pre>
 *   format (1)  voters  outgoing voters  learners  next learners  autoLeave (1)  list of details
 *   detail: id  address  disk id (8)  priority (4)
 *   list: number of elements (2)  elements          id, address: size (1)  bytes
 * </pre>
 */
final class OldConfigurationFormat {
  static final byte FORMAT = 2;

  private OldConfigurationFormat() {}

  /**
   * Reads everything after the format number.
   *
   * @throws BufferUnderflowException if the configuration is incomplete
   */
  static ClusterConfiguration read(ByteBuffer buffer) {
    List<NodeId> voters = readNodes(buffer);
    List<NodeId> outgoing = readNodes(buffer);
    List<NodeId> learners = readNodes(buffer);
    List<NodeId> nextLearners = readNodes(buffer);
    boolean autoLeave = buffer.get() != 0;
    NavigableMap<NodeId, Member> details = new TreeMap<>();
    for (int left = readCount(buffer); left > 0; left--) {
      NodeId node = NodeId.of(readText(buffer));
      details.put(node, new Member(readText(buffer), buffer.getLong(), buffer.getInt()));
    }
    if (buffer.hasRemaining()) {
      throw new IllegalArgumentException(
          "a configuration with " + buffer.remaining() + " bytes after its end");
    }
    return new ClusterConfiguration(
        voters, outgoing, learners, nextLearners, autoLeave, details, ClusterNumber.UNKNOWN, 1);
  }

  private static List<NodeId> readNodes(ByteBuffer buffer) {
    List<NodeId> nodes = new ArrayList<>();
    for (int left = readCount(buffer); left > 0; left--) {
      nodes.add(NodeId.of(readText(buffer)));
    }
    return nodes;
  }

  private static int readCount(ByteBuffer buffer) {
    int count = Short.toUnsignedInt(buffer.getShort());
    if (count > ClusterConfiguration.MAX_MEMBERS) {
      throw new IllegalArgumentException("a configuration with a list of " + count + " members");
    }
    return count;
  }

  private static String readText(ByteBuffer buffer) {
    byte[] text = new byte[Byte.toUnsignedInt(buffer.get())];
    buffer.get(text);
    return new String(text, StandardCharsets.UTF_8);
  }
}
