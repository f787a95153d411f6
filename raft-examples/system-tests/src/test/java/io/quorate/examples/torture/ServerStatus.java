// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.torture;

import io.quorate.RaftStatus;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The status of a server.
 *
 * @param server name of the server
 * @param committed index of the last committed entry
 * @param applied index of the last applied entry
 * @param members names of the members in the server's configuration
 * @param digest the {@linkplain KeyValueStore#fingerprint fingerprint} of its store, or a dash
 */
record ServerStatus(
    String server,
    boolean isLeader,
    long term,
    long committed,
    long applied,
    List<String> members,
    String digest) {

  static ServerStatus of(RaftStatus status, String digest) {
    return new ServerStatus(
        status.self().value(),
        status.role() == RaftRole.LEADER,
        status.term(),
        status.commitIndex(),
        status.lastApplied(),
        status.configuration().members().stream().map(NodeId::value).toList(),
        digest);
  }

  /** Converts the text of {@link #toString} to a status. */
  static ServerStatus parse(String text) {
    String[] words = text.split(" ", -1);
    return new ServerStatus(
        words[0],
        words[1].equals("leader"),
        Long.parseLong(words[2]),
        Long.parseLong(words[3]),
        Long.parseLong(words[4]),
        words[5].equals("-") ? List.of() : List.of(words[5].split(",", -1)),
        words[6]);
  }

  @Override
  public String toString() {
    String names = members.isEmpty() ? "-" : members.stream().collect(Collectors.joining(","));
    return server + (isLeader ? " leader " : " other ") + term + " " + committed + " " + applied
        + " " + names + " " + digest;
  }
}
