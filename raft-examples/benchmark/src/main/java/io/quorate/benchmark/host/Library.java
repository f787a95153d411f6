// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.host;

/** A library that the benchmark can run. */
public enum Library {
  QUORATE("Quorate"),
  JGROUPS_RAFT("jgroups-raft"),
  SOFA_JRAFT("SOFAJRaft"),
  AERON("Aeron"),
  RATIS("Ratis"),
  /** Its transport is cheaper than gRPC, but serves few clients at once, and no follower's read. */
  RATIS_NETTY("Ratis-Netty");

  private final String title;

  Library(String title) {
    this.title = title;
  }

  public String title() {
    return title;
  }
}
