// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.events;

import io.quorate.model.NodeId;
import io.quorate.transport.netty.NodeAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The problems with other servers that the log contains already. Each problem is logged once, and
 * not for each attempt to connect. Safe for use by several threads.
 */
final class ReportedProblems {
  /** Largest number of problems. Limited, because callers can claim any name. */
  private static final int MAX = 256;

  private final Map<String, String> problems = new ConcurrentHashMap<>();

  /** Returns whether this is the last problem that was added under this name. */
  boolean contains(String remote, String problem) {
    return problem.equals(problems.get(remote));
  }

  /** Adds a problem. Returns whether it differs from the last one with this name. */
  boolean add(String remote, String problem) {
    if (problems.size() >= MAX) {
      problems.clear();
    }
    return !problem.equals(problems.put(remote, problem));
  }

  /**
   * Adds an address at which a server does not answer. Returns whether it is new. A server that has
   * moved has several addresses, and each of them is tried in turn.
   */
  boolean addUnreachable(NodeId node, NodeAddress address) {
    return add(unreachable(node) + address, "");
  }

  /** Adds the use of an announced address. Returns whether it differs from the last one. */
  boolean addDetour(NodeId node, String detour) {
    return add(unreachable(node) + "its configured address", detour);
  }

  /** Forgets the problems with a server, so that new ones are reported again. */
  void forget(NodeId node) {
    problems.remove(node.value());
    problems.keySet().removeIf(name -> name.startsWith(unreachable(node)));
  }

  private static String unreachable(NodeId node) {
    return "unreachable " + node + " at ";
  }
}
