// SPDX-License-Identifier: Apache-2.0
package io.quorate.message.types;

import io.quorate.message.types.AdminRequest.Announce;
import io.quorate.message.types.AdminRequest.ChangeMembers;
import io.quorate.message.types.AdminRequest.FinishUpgrade;
import io.quorate.message.types.AdminRequest.Operation;
import io.quorate.message.types.AdminRequest.TransferLeadership;
import io.quorate.message.types.AdminResponse.Changed;
import io.quorate.message.types.AdminResponse.Declined;
import io.quorate.message.types.AdminResponse.Outcome;
import io.quorate.message.types.AdminResponse.UnderWay;
import io.quorate.model.Announcement;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.MembershipChange;
import io.quorate.model.MembershipChange.Form;
import io.quorate.model.MembershipChange.Kind;
import io.quorate.model.MembershipChange.Procedure;
import io.quorate.model.MembershipChange.Step;
import io.quorate.model.NodeId;
import io.quorate.wire.Envelope;
import io.quorate.wire.WireReader;
import io.quorate.wire.WireWriter;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The bytes of operations for the leader and of their outcomes. Each is the content of an
 * {@link Envelope}, and begins with its type.
 */
final class AdminFormat {
  private static final byte CHANGE = 1;
  private static final byte TRANSFER = 2;
  private static final byte ANNOUNCE = 3;
  private static final byte FINISH_UPGRADE = 4;
  private static final byte UNDER_WAY = 1;
  private static final byte CHANGED = 2;
  private static final byte REFUSED = 3;

  private AdminFormat() {}

  static Bytes write(Operation operation) {
    WireWriter out = new WireWriter();
    if (operation instanceof ChangeMembers change) {
      writeChange(out.putByte(CHANGE), change.change());
    } else if (operation instanceof TransferLeadership transfer) {
      out.putByte(TRANSFER).putNode(transfer.target());
    } else if (operation instanceof Announce announce) {
      writeAnnouncement(out.putByte(ANNOUNCE), announce.announcement());
    } else if (operation instanceof FinishUpgrade) {
      out.putByte(FINISH_UPGRADE);
    } else {
      throw new IllegalStateException("unhandled operation: " + operation);
    }
    return out.toBytes();
  }

  static Operation readOperation(Bytes bytes) {
    WireReader in = open(bytes, "the operation for the leader");
    int type = in.getByte();
    Operation operation = switch (type) {
      case CHANGE -> new ChangeMembers(readChange(in));
      case TRANSFER -> new TransferLeadership(in.getNodeOrNull());
      case FINISH_UPGRADE -> new FinishUpgrade();
      case ANNOUNCE -> new Announce(readAnnouncement(in));
      default ->
        throw new IllegalArgumentException(
            "an operation of the unknown type " + type + ": upgrade the servers first");
    };
    in.end();
    return operation;
  }

  static Bytes write(Outcome outcome) {
    WireWriter out = new WireWriter();
    if (outcome instanceof UnderWay underWay) {
      out.putByte(UNDER_WAY).putText(underWay.progress());
    } else if (outcome instanceof Changed changed) {
      out.putByte(CHANGED).putSized(changed.configuration().toBytes());
    } else if (outcome instanceof Declined refused) {
      out.putByte(REFUSED).putText(refused.reason());
    } else {
      throw new IllegalStateException("unhandled outcome: " + outcome);
    }
    return out.toBytes();
  }

  static Outcome readOutcome(Bytes bytes) {
    WireReader in = open(bytes, "the outcome of an operation");
    int type = in.getByte();
    Outcome outcome = switch (type) {
      case UNDER_WAY -> new UnderWay(in.getText());
      case CHANGED -> new Changed(ClusterConfiguration.fromBytes(in.getSized()));
      case REFUSED -> new Declined(in.getText());
      default -> throw new IllegalArgumentException("an outcome of the unknown type " + type);
    };
    in.end();
    return outcome;
  }

  private static WireReader open(Bytes bytes, String subject) {
    return new WireReader(Envelope.open(bytes, subject).content(), subject);
  }

  /**
   * Writes {@link Kind} and {@link Form} by the names of their constants, so an earlier release
   * cannot read a change with a new or renamed constant.
   */
  private static void writeChange(WireWriter out, MembershipChange change) {
    out.putList(change.steps(), step -> out.putText(step.kind().name()).putNode(step.node()));
    out.putList(
        change.addresses().entrySet(), each -> out.putNode(each.getKey()).putText(each.getValue()));
    out.putList(
        change.priorities().entrySet(), each -> out.putNode(each.getKey()).putInt(each.getValue()));
    Procedure procedure = change.procedure();
    out.putText(procedure.form().name());
    out.putBoolean(procedure.staysJoint()).putBoolean(procedure.catchesUp());
    ClusterConfiguration expected = procedure.expected();
    out.putBoolean(expected != null);
    if (expected != null) {
      out.putSized(expected.toBytes());
    }
    out.putInt(change.version());
  }

  private static MembershipChange readChange(WireReader in) {
    List<Step> steps = in.getList(() -> new Step(Kind.valueOf(in.getText()), in.getNode()));
    NavigableMap<NodeId, String> addresses = readMap(in, in::getNode, in::getText);
    NavigableMap<NodeId, Integer> priorities = readMap(in, in::getNode, in::getInt);
    Procedure procedure = new Procedure(
        Form.valueOf(in.getText()),
        in.getBoolean(),
        in.getBoolean(),
        in.getBoolean() ? ClusterConfiguration.fromBytes(in.getSized()) : null);
    return new MembershipChange(steps, addresses, priorities, procedure, in.getInt());
  }

  private static void writeAnnouncement(WireWriter out, Announcement announcement) {
    out.putText(announcement.address()).putInt(announcement.version());
    out.putList(
        announcement.attributes().entrySet(),
        each -> out.putText(each.getKey()).putText(each.getValue()));
  }

  private static Announcement readAnnouncement(WireReader in) {
    String address = in.getText();
    int version = in.getInt();
    return new Announcement(address, readMap(in, in::getText, in::getText), version);
  }

  private static <K extends Comparable<K>, V> NavigableMap<K, V> readMap(
      WireReader in, Supplier<K> key, Supplier<V> value) {
    NavigableMap<K, V> map = new TreeMap<>();
    in.getList(() -> Map.entry(key.get(), value.get()))
        .forEach(each -> map.put(each.getKey(), each.getValue()));
    return map;
  }
}
