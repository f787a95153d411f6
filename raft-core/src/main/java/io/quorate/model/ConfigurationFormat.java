// SPDX-License-Identifier: Apache-2.0
package io.quorate.model;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The bytes of a {@link ClusterConfiguration}: a format number, the number of the cluster, the
 * version of the commands, the four lists of servers, the flag {@code autoLeave}, and the details
 * about the members.
 *
 * <p>Format 2, which preview 1 stored, is only read. It has no cluster number, no version of the
 * commands and no attributes.
 *
 * <pre>
 *   format (1)  voters  outgoing voters  learners  next learners  autoLeave (1)  list of details
 *   detail: id  address  disk id (8)  priority (4)
 *   list: number of elements (2)  elements          id, address: size (1)  bytes
 * </pre>
 */
final class ConfigurationFormat {
  private static final byte FORMAT = 4;
  private static final byte OLD_FORMAT = 2;

  private ConfigurationFormat() {}

  static Bytes write(ClusterConfiguration configuration) {
    List<List<NodeId>> lists = List.of(
        configuration.voters(),
        configuration.outgoingVoters(),
        configuration.learners(),
        configuration.nextLearners());
    ByteBuffer buffer =
        ByteBuffer.allocate(size(lists, configuration.details())).put(FORMAT);
    buffer
        .putLong(configuration.cluster().high())
        .putLong(configuration.cluster().low())
        .putInt(configuration.version());
    for (List<NodeId> list : lists) {
      buffer.putShort((short) list.size());
      list.forEach(node -> writeNode(buffer, node));
    }
    buffer.put((byte) (configuration.autoLeave() ? 1 : 0));
    buffer.putShort((short) configuration.details().size());
    configuration.details().forEach((node, member) -> {
      writeNode(buffer, node);
      writeShort(buffer, member.address());
      buffer.putLong(member.diskId()).putInt(member.priority()).putInt(member.version());
      buffer.put((byte) member.attributes().size());
      member.attributes().forEach((name, value) -> {
        writeShort(buffer, name);
        writeShort(buffer, value);
      });
    });
    return Bytes.wrap(buffer.array());
  }

  private static int size(List<List<NodeId>> lists, NavigableMap<NodeId, Member> details) {
    int size = 1 + 2 * Long.BYTES + Integer.BYTES;
    for (List<NodeId> list : lists) {
      size += Short.BYTES;
      for (NodeId node : list) {
        size += size(node);
      }
    }
    size += 1 + Short.BYTES;
    for (Map.Entry<NodeId, Member> detail : details.entrySet()) {
      Member member = detail.getValue();
      size += size(detail.getKey()) + Short.BYTES + utf8(member.address()).length;
      size += Long.BYTES + 2 * Integer.BYTES + 1;
      for (Map.Entry<String, String> attribute : member.attributes().entrySet()) {
        size += 2 * Short.BYTES + utf8(attribute.getKey()).length;
        size += utf8(attribute.getValue()).length;
      }
    }
    return size;
  }

  private static int size(NodeId node) {
    return 1 + node.value().length();
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  /** Writes a text with its length in two bytes. */
  private static void writeShort(ByteBuffer buffer, String text) {
    byte[] bytes = utf8(text);
    buffer.putShort((short) bytes.length).put(bytes);
  }

  private static String readShort(ByteBuffer buffer) {
    byte[] text = new byte[Short.toUnsignedInt(buffer.getShort())];
    buffer.get(text);
    return new String(text, StandardCharsets.UTF_8);
  }

  private static void writeNode(ByteBuffer buffer, NodeId node) {
    byte[] name = node.value().getBytes(StandardCharsets.US_ASCII);
    buffer.put((byte) name.length).put(name);
  }

  static ClusterConfiguration read(Bytes bytes) {
    ByteBuffer buffer = bytes.asByteBuffer();
    try {
      byte format = buffer.get();
      boolean isOld = format == OLD_FORMAT;
      if (format != FORMAT && !isOld) {
        throw UnknownFormatException.of("the configuration", Byte.toUnsignedInt(format), FORMAT);
      }
      ClusterNumber cluster =
          isOld ? ClusterNumber.UNKNOWN : new ClusterNumber(buffer.getLong(), buffer.getLong());
      int version = isOld ? 1 : buffer.getInt();
      List<NodeId> voters = readNodes(buffer);
      List<NodeId> outgoing = readNodes(buffer);
      List<NodeId> learners = readNodes(buffer);
      List<NodeId> nextLearners = readNodes(buffer);
      boolean autoLeave = buffer.get() != 0;
      NavigableMap<NodeId, Member> details = isOld ? readOldDetails(buffer) : readDetails(buffer);
      if (buffer.hasRemaining()) {
        throw new IllegalArgumentException(
            "a configuration with " + buffer.remaining() + " bytes after its end");
      }
      return new ClusterConfiguration(
          voters, outgoing, learners, nextLearners, autoLeave, details, cluster, version);
    } catch (BufferUnderflowException e) {
      throw new IllegalArgumentException("the bytes of a configuration are incomplete", e);
    }
  }

  private static List<NodeId> readNodes(ByteBuffer buffer) {
    int count = readCount(buffer);
    List<NodeId> nodes = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      nodes.add(readNode(buffer));
    }
    return nodes;
  }

  private static NavigableMap<NodeId, Member> readDetails(ByteBuffer buffer) {
    int count = readCount(buffer);
    NavigableMap<NodeId, Member> details = new TreeMap<>();
    for (int i = 0; i < count; i++) {
      NodeId node = readNode(buffer);
      String address = readShort(buffer);
      long diskId = buffer.getLong();
      int priority = buffer.getInt();
      int version = buffer.getInt();
      NavigableMap<String, String> attributes = new TreeMap<>();
      for (int left = Byte.toUnsignedInt(buffer.get()); left > 0; left--) {
        attributes.put(readShort(buffer), readShort(buffer));
      }
      details.put(node, new Member(address, diskId, priority, attributes, version));
    }
    return details;
  }

  private static NavigableMap<NodeId, Member> readOldDetails(ByteBuffer buffer) {
    NavigableMap<NodeId, Member> details = new TreeMap<>();
    for (int left = readCount(buffer); left > 0; left--) {
      NodeId node = readNode(buffer);
      String address = new String(readString(buffer), StandardCharsets.UTF_8);
      details.put(node, new Member(address, buffer.getLong(), buffer.getInt()));
    }
    return details;
  }

  /**
   * Returns the length of a list. Refuses a list that is too long before any time is spent on it.
   */
  private static int readCount(ByteBuffer buffer) {
    int count = Short.toUnsignedInt(buffer.getShort());
    if (count > ClusterConfiguration.MAX_MEMBERS) {
      throw new IllegalArgumentException("a configuration with a list of " + count
          + " members, but " + ClusterConfiguration.MAX_MEMBERS + " is the limit");
    }
    return count;
  }

  private static NodeId readNode(ByteBuffer buffer) {
    return NodeId.of(new String(readString(buffer), StandardCharsets.US_ASCII));
  }

  private static byte[] readString(ByteBuffer buffer) {
    byte[] text = new byte[Byte.toUnsignedInt(buffer.get())];
    buffer.get(text);
    return text;
  }
}
