// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.run;

import io.quorate.model.NodeId;
import io.quorate.testing.simulation.time.VirtualTime;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The database behind the state machines of a group. Each server has its own, which can be down
 * across restarts of the server.
 */
public final class Database {
  /** Thrown by a state machine whose database is down. */
  public static final class DownException extends NamelessException {
    private static final long serialVersionUID = 1;

    private final boolean isDeclared;

    private DownException(boolean isDeclared) {
      super(DOWN, null);
      this.isDeclared = isDeclared;
    }

    /** Returns whether the state machine calls this a fault of its server. */
    public boolean isDeclared() {
      return isDeclared;
    }
  }

  private record Outage(long until, boolean isDeclared) {}

  private static final String DOWN = "the database is down";

  private final VirtualTime time;
  private final Map<NodeId, Outage> outages = new TreeMap<>();

  /** Indexes of the commands that some server has tried while an outage was possible. */
  private final Set<Long> atRisk = new HashSet<>();

  private boolean mayFail;

  /**
   * Creates databases that work.
   *
   * @param mayFail whether the plan has outages
   */
  public Database(VirtualTime time, boolean mayFail) {
    this.time = time;
    this.mayFail = mayFail;
  }

  /** Returns whether the plan may still have outages. */
  public boolean mayFail() {
    return mayFail;
  }

  /** Lets the database of a server be down until this time. */
  public void fail(NodeId server, long until, boolean isDeclared) {
    outages.put(server, new Outage(until, isDeclared));
  }

  /** Ends all outages. One in a healthy cluster must not undo a command. */
  public void mend() {
    outages.clear();
    mayFail = false;
  }

  /** Throws if the database of this server is down. */
  public void use(NodeId server) {
    Outage outage = outages.get(server);
    if (outage != null && time.now() < outage.until) {
      throw new DownException(outage.isDeclared);
    }
  }

  /** Records that a server tries a command. Returns whether servers may disagree about it. */
  public boolean tries(long index) {
    if (mayFail) {
      atRisk.add(index);
    }
    return atRisk.contains(index);
  }

  /** Returns whether a server has stopped because its database was down. */
  public static boolean isReason(String stopReason) {
    return stopReason.contains(DOWN);
  }
}
