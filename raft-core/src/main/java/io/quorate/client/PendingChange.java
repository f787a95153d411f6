// SPDX-License-Identifier: Apache-2.0
package io.quorate.client;

import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.wire.ClientFieldNumbers;
import io.quorate.wire.WireReader;
import io.quorate.wire.WireWriter;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A membership change that a leader carries out. It travels in an optional field beside an
 * {@link OverviewPage}, because it is no problem, as a finding would be.
 *
 * @param description the steps of the change, in words
 * @param term term of the leader
 * @param lastIndex end of the leader's log
 * @param joiners servers that wait for their votes; empty once the change cannot be cancelled
 */
public record PendingChange(String description, long term, long lastIndex, List<Joiner> joiners) {
  private static final int FIELD = ClientFieldNumbers.PENDING_CHANGES;

  /**
   * A server that catches up.
   *
   * @param snapshotBytes size of the snapshot that it receives, or 0
   */
  public record Joiner(NodeId id, long matchIndex, long receivedBytes, long snapshotBytes) {}

  /** Returns a page with the changes of its groups. This layout never changes. */
  public static ClientResponse listing(Map<GroupId, PendingChange> changes, ClientResponse page) {
    if (changes.isEmpty()) {
      return page;
    }
    WireWriter out = new WireWriter();
    changes.forEach((group, change) -> {
      out.putLong(group.value())
          .putText(change.description)
          .putLong(change.term)
          .putLong(change.lastIndex);
      out.putList(
          change.joiners,
          joiner -> out.putNode(joiner.id)
              .putLong(joiner.matchIndex)
              .putLong(joiner.receivedBytes)
              .putLong(joiner.snapshotBytes));
    });
    return page.withField(FIELD, out.toBytes());
  }

  /**
   * Returns the changes of the groups in a page.
   *
   * @throws IllegalArgumentException if the field is damaged
   */
  public static Map<GroupId, PendingChange> listedIn(ClientResponse page) {
    Bytes listed = page.fields().get(FIELD);
    WireReader in = new WireReader(listed == null ? Bytes.EMPTY : listed, "the pending changes");
    Map<GroupId, PendingChange> changes = new TreeMap<>();
    while (in.hasRemaining()) {
      changes.put(
          new GroupId(in.getLong()),
          new PendingChange(
              in.getText(),
              in.getLong(),
              in.getLong(),
              in.getList(
                  () -> new Joiner(in.getNode(), in.getLong(), in.getLong(), in.getLong()))));
    }
    return changes;
  }

  /** Returns the change of the later leader. */
  public PendingChange orLater(PendingChange other) {
    return other.term > term ? other : this;
  }
}
