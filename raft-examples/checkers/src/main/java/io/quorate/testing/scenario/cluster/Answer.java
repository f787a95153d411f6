// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.cluster;

import io.quorate.message.AdminRequest;
import io.quorate.message.AdminResponse;
import io.quorate.message.AppendEntries;
import io.quorate.message.AppendEntriesResponse;
import io.quorate.message.CheckMessage;
import io.quorate.message.CopiedEntries;
import io.quorate.message.CopyEntries;
import io.quorate.message.CoreMessage.Call;
import io.quorate.message.CoreMessage.Removed;
import io.quorate.message.CoreMessage.Replaced;
import io.quorate.message.CoreMessage.WakeUp;
import io.quorate.message.ForwardingMessage.Overloaded;
import io.quorate.message.InstallSnapshot;
import io.quorate.message.InstallSnapshotResponse;
import io.quorate.message.Message;
import io.quorate.message.PreVote;
import io.quorate.message.PreVoteResponse;
import io.quorate.message.Preview10;
import io.quorate.message.Propose;
import io.quorate.message.ProposeResponse;
import io.quorate.message.ReadIndex;
import io.quorate.message.ReadIndexResponse;
import io.quorate.message.RequestVote;
import io.quorate.message.RequestVoteResponse;
import io.quorate.message.SeedReport;
import io.quorate.message.ServerMessage;
import io.quorate.message.SnapshotChunk;
import io.quorate.message.SnapshotChunkResponse;
import io.quorate.message.TimeoutNow;

/** The meaning of a message as an answer to a request. */
enum Answer {
  /** The message is a request. */
  NONE,
  YES,
  NO;

  static Answer of(Message message) {
    return switch (message) {
      case PreVoteResponse response -> of(response.granted());
      case RequestVoteResponse response -> of(response.granted());
      case AppendEntriesResponse response ->
        of(response.result() instanceof AppendEntriesResponse.Accepted);
      case InstallSnapshotResponse response -> of(response.matchIndex() > 0);
      case SnapshotChunkResponse response -> of(response.received() >= 0);
      case ReadIndexResponse response -> of(response.isGranted());
      case CopiedEntries answer -> of(!answer.entries().isEmpty());
      case ProposeResponse response -> of(response.result() == ProposeResponse.Result.APPENDED);
      case AdminResponse response -> of(!(response.outcome() instanceof AdminResponse.Declined));
      case Removed _, Overloaded _ -> NO;
      case PreVote _,
          RequestVote _,
          AppendEntries _,
          InstallSnapshot _,
          SnapshotChunk _,
          TimeoutNow _,
          ReadIndex _,
          CopyEntries _,
          Propose _,
          SeedReport _,
          AdminRequest _,
          Preview10.Old _,
          Call _,
          WakeUp _,
          Replaced _,
          CheckMessage _,
          ServerMessage _ -> NONE;
    };
  }

  private static Answer of(boolean yes) {
    return yes ? YES : NO;
  }
}
