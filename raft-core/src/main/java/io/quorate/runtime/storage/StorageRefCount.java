// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.storage;

import io.quorate.model.GroupId;
import io.quorate.text.Failures;
import io.quorate.text.SafeLogger;
import java.util.HashMap;
import java.util.Map;

/**
 * The users of a server's log and snapshots. A group is reserved as long as it has users, so it
 * never has two nodes, and nobody deletes its data too early. After the server has been closed, the
 * last user closes the log and the snapshots.
 */
public final class StorageRefCount {
  private static final SafeLogger LOG = SafeLogger.limited(StorageRefCount.class);

  private final ServerResources resources;

  /** Number of users of each reserved group. */
  private final Map<GroupId, Integer> groups = new HashMap<>();

  /**
   * Number of users that reserve no group: the writer, the reader, the server until it is closed,
   * and each state machine until its last call has ended. So a new server cannot open the directory
   * and start that state machine again.
   */
  private int others = 3;

  private boolean isClosing;

  StorageRefCount(ServerResources resources) {
    this.resources = resources;
  }

  /** Refuses new groups from now on. Returns false if an earlier call did so. */
  public synchronized boolean beginClose() {
    boolean isFirst = !isClosing;
    isClosing = true;
    return isFirst;
  }

  public synchronized boolean isClosing() {
    return isClosing;
  }

  /** Throws an IllegalStateException if the server is closed or being closed. */
  public synchronized void requireOpen() {
    if (isClosing) {
      throw new IllegalStateException("the server " + resources.self() + " is closed");
    }
  }

  /**
   * Reserves a group for its first user.
   *
   * @throws IllegalStateException if the group has users, or the server is closed
   */
  public synchronized void reserve(GroupId group) {
    requireOpen();
    if (groups.putIfAbsent(group, 1) != null) {
      throw new IllegalStateException(
          resources.self() + " already runs group " + group + ", or is still closing it");
    }
  }

  /** Adds a user to a reserved group. */
  public synchronized void add(GroupId group) {
    groups.merge(group, 1, Integer::sum);
  }

  /** Adds a user without a group. The caller must have reserved some group. */
  public synchronized void addOther() {
    others++;
  }

  /** Adds a user without a group, unless the server is being closed. Returns whether it did. */
  synchronized boolean addOtherIfOpen() {
    if (!isClosing) {
      others++;
    }
    return !isClosing;
  }

  /** Removes a user of a group. */
  public void remove(GroupId group) {
    boolean isLast;
    synchronized (this) {
      groups.computeIfPresent(group, (id, users) -> users == 1 ? null : users - 1);
      isLast = isUnused();
    }
    closeIf(isLast);
  }

  /** Removes a user without a group. */
  public void removeOther() {
    boolean isLast;
    synchronized (this) {
      others--;
      isLast = isUnused();
    }
    closeIf(isLast);
  }

  private boolean isUnused() {
    return others == 0 && groups.isEmpty();
  }

  private void closeIf(boolean isLast) {
    if (isLast) {
      try {
        resources.closeStorage();
      } catch (Throwable e) {
        Failures.log(
            LOG,
            "closing the log of " + resources.self() + " failed; acknowledged commands are on disk",
            e);
      }
    }
  }
}
