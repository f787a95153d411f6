// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.cluster;

import io.quorate.message.Message;
import io.quorate.message.types.AdminRequest;
import io.quorate.message.types.AdminResponse;
import io.quorate.message.types.AppendEntries;
import io.quorate.message.types.AppendEntriesResponse;
import io.quorate.message.types.CheckMessage;
import io.quorate.message.types.CopiedEntries;
import io.quorate.message.types.CopyEntries;
import io.quorate.message.types.CoreMessage.Call;
import io.quorate.message.types.CoreMessage.Removed;
import io.quorate.message.types.CoreMessage.Replaced;
import io.quorate.message.types.CoreMessage.WakeUp;
import io.quorate.message.types.ForwardingMessage.Overloaded;
import io.quorate.message.types.InstallSnapshot;
import io.quorate.message.types.InstallSnapshotResponse;
import io.quorate.message.types.PreVote;
import io.quorate.message.types.PreVoteResponse;
import io.quorate.message.types.Preview10;
import io.quorate.message.types.Propose;
import io.quorate.message.types.ProposeResponse;
import io.quorate.message.types.ReadIndex;
import io.quorate.message.types.ReadIndexResponse;
import io.quorate.message.types.RequestVote;
import io.quorate.message.types.RequestVoteResponse;
import io.quorate.message.types.SeedReport;
import io.quorate.message.types.ServerMessage;
import io.quorate.message.types.SnapshotChunk;
import io.quorate.message.types.SnapshotChunkResponse;
import io.quorate.message.types.TimeoutNow;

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
