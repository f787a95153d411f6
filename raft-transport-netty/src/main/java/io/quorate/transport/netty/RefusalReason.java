// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty;

/** The reason why one end of a new connection refuses the other. */
public enum RefusalReason {
  /**
   * The two ends belong to different clusters, which may have the same name. A server that still
   * has the data of an earlier cluster belongs to the earlier one.
   */
  WRONG_CLUSTER,
  /** The caller has reached another server than it expects, so its address is wrong. */
  UNEXPECTED_NODE,
  /** The caller wants to send messages, but it names no node, or the one that it calls. */
  UNKNOWN_NODE,
  /** The two ends have no common version of the protocol. */
  VERSION_MISMATCH,
  /** The server does not offer this service, for example because it has too many clients. */
  NOT_SERVED,
  /**
   * One of the servers is new, and a member will tell it its cluster. Or it does not have the group
   * about which the other one has asked. The listener gets no call.
   */
  NUMBER_MISSING,
  /** A certificate is not trusted or for another node or role, or only one end uses TLS. */
  UNTRUSTED,
  /** Only a later version knows the reason. The explanation describes it. */
  OTHER
}
