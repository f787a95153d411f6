// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.trace;

import io.quorate.core.api.CoreStatus;
import io.quorate.message.Message;
import io.quorate.message.types.AppendEntries;
import io.quorate.message.types.AppendEntriesResponse;
import io.quorate.message.types.PreVote;
import io.quorate.message.types.PreVoteResponse;
import io.quorate.message.types.RequestVote;
import io.quorate.message.types.RequestVoteResponse;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.LogEntry;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Translates messages, configurations and statuses into records of the specification. */
final class SpecRecords {
  private static final TlaRecord NO_CONFIGURATION =
      configuration(List.<NodeId>of(), List.<NodeId>of());

  private SpecRecords() {}

  /** Returns the record of a message. A message that promises nothing contains only its term. */
  static TlaRecord message(Message message) {
    if (message instanceof AppendEntries request) {
      return TlaRecord.of("kind", "Append")
          .with("term", request.term())
          .with("previous", request.previous().index())
          .with("previousTerm", request.previous().term())
          .withSequence(
              "entries", request.entries().stream().map(SpecRecords::entry).toList())
          .with("commit", request.leaderCommit());
    }
    if (message instanceof RequestVote request) {
      return voteRequest("RequestVote", request.from(), request.term(), request.last());
    }
    if (message instanceof PreVote request) {
      return voteRequest("PreVote", request.from(), request.term(), request.last());
    }
    if (message instanceof RequestVoteResponse response && response.granted()) {
      return grantedVote("Vote", response);
    }
    if (message instanceof PreVoteResponse response && response.granted()) {
      return grantedVote("WouldVote", response);
    }
    if (message instanceof AppendEntriesResponse response
        && response.result() instanceof AppendEntriesResponse.Accepted accepted) {
      return TlaRecord.of("kind", "Ack")
          .with("term", response.term())
          .with("match", accepted.matchIndex());
    }
    return TlaRecord.of("kind", "Term").with("term", message.term());
  }

  private static TlaRecord voteRequest(String kind, NodeId from, long term, EntryId last) {
    return TlaRecord.of("kind", kind)
        .with("from", from.value())
        .with("term", term)
        .with("last", id(last))
        .with("match", 0);
  }

  private static TlaRecord grantedVote(String kind, Message message) {
    return TlaRecord.of("kind", kind)
        .with("from", message.from().value())
        .with("to", message.to().value())
        .with("term", message.term())
        .with("match", 0);
  }

  static TlaRecord id(EntryId id) {
    return new TlaRecord("").with("index", id.index()).with("term", id.term());
  }

  private static TlaRecord entry(LogEntry entry) {
    return new TlaRecord("")
        .with("term", entry.term())
        .with(
            "conf",
            entry.kind() == EntryKind.CONFIGURATION
                ? configuration(ClusterConfiguration.fromBytes(entry.payload()))
                : NO_CONFIGURATION);
  }

  /** Returns the record of a configuration, without learners: the specification has none. */
  static TlaRecord configuration(ClusterConfiguration configuration) {
    return configuration(configuration.voters(), configuration.outgoingVoters());
  }

  private static TlaRecord configuration(List<NodeId> voters, List<NodeId> outgoing) {
    return new TlaRecord("").withNames("voters", voters).withNames("outgoing", outgoing);
  }

  /** Returns the parts of a status that the specification has, too. */
  static TlaRecord status(CoreStatus status) {
    return TlaRecord.of("role", role(status.role()))
        .with("term", status.term())
        .with("vote", vote(status.votedFor()))
        .with("last", id(status.last()))
        .with("durable", status.durableIndex())
        .with("commit", status.commitIndex())
        .with("conf", configuration(status.configuration()))
        .withSet(
            "match",
            status.progress().stream()
                .map(follower ->
                    TlaRecord.of("of", follower.id().value()).with("index", follower.matchIndex()))
                .toList());
  }

  private static String role(RaftRole role) {
    return switch (role) {
      case FOLLOWER, LEARNER -> "follower";
      case PRE_CANDIDATE -> "pre-candidate";
      case CANDIDATE -> "candidate";
      case LEADER -> "leader";
      case STOPPED -> "stopped";
    };
  }

  private static String vote(@Nullable NodeId votedFor) {
    return votedFor == null ? TraceModule.NOBODY : votedFor.value();
  }
}
