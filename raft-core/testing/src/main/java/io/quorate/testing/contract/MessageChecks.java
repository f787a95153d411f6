// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.contract;

import static io.quorate.testing.contract.Assertions.assertEquals;
import static io.quorate.testing.contract.SampleMessages.numbered;
import static io.quorate.testing.contract.TransportRig.A;
import static io.quorate.testing.contract.TransportRig.B;
import static io.quorate.testing.contract.TransportRig.C;

import io.quorate.RaftConfig;
import io.quorate.message.Message;
import io.quorate.message.MessageCodec;
import io.quorate.message.types.InstallSnapshot;
import io.quorate.message.types.SeedReport;
import io.quorate.message.types.SnapshotChunk;
import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.model.LogId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.testing.contract.TransportRig.Station;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Checks of {@link TransportContract} that messages of every type and size arrive unchanged. */
final class MessageChecks {
  private static final int BATCH = 12;

  private MessageChecks() {}

  static void carriesEveryType(TransportRig rig) throws Exception {
    Station a = rig.start(A);
    Station b = rig.start(B);
    List<Message> samples = new ArrayList<>(SampleMessages.ofEveryType(A, B));
    for (SnapshotMetadata snapshot : SampleMessages.fullSnapshots()) {
      InstallSnapshot install =
          new InstallSnapshot(LogId.FIRST, A, B, snapshot.lastIncluded().term(), 1, snapshot);
      samples.add(new SnapshotChunk(install, 0, 0, 0, Bytes.EMPTY, false));
    }
    carry(samples, a, b);
    carry(SampleMessages.ofEveryType(B, A), b, a);
  }

  /**
   * Sends each sample within the declared limit until it arrives, and names a field that has
   * changed.
   */
  private static void carry(List<Message> samples, Station from, Station to) throws Exception {
    for (Message sample : samples) {
      if (MessageCodec.encode(sample).size() > from.transport().maxEntryBytes()) {
        continue;
      }
      Predicate<Message> isSample = arrived -> {
        // A transport may make up a SeedReport, and may repeat an earlier sample.
        if (sample.getClass().isInstance(arrived)
            && !(arrived instanceof SeedReport)
            && !samples.contains(arrived)) {
          assertEquals(sample, arrived, "a delivered " + sample.getClass().getSimpleName());
        }
        return sample.equals(arrived);
      };
      from.sendUntil(sample, () -> to.inbox().poll(isSample, TransportRig.RESEND_MILLIS) != null);
    }
  }

  static void carriesLargestCommand(TransportRig rig) throws Exception {
    Station a = rig.start(A);
    Station b = rig.start(B);
    a.connect(b);
    int bytes = a.limit(RaftConfig.DEFAULT.maxCommandBytes());
    Message largest = SampleMessages.append(A, B, 1, bytes);
    a.sendUntil(
        List.of(largest),
        () -> b.inbox().poll(largest::equals, 500) != null,
        () -> "a command of " + bytes
            + " bytes never arrived, and would block all later commands. If the transport has a limit, maxEntryBytes() must return it, less the room for the message's header");
  }

  static void carriesWholeBatches(TransportRig rig) throws Exception {
    Station a = rig.start(A);
    List<Station> targets = List.of(rig.start(B), rig.start(C));
    List<Message> batch = IntStream.range(0, BATCH)
        .mapToObj(i -> numbered(A, i % 3 == 2 ? C : B, new GroupId(i / 6), i + 1))
        .toList();
    List<Message> missing = new ArrayList<>(batch);
    a.sendUntil(
        batch,
        () -> {
          for (Station target : targets) {
            target
                .inbox()
                .poll(
                    arrived -> missing.remove(arrived) && missing.isEmpty(),
                    TransportRig.RESEND_MILLIS);
          }
          return missing.isEmpty();
        },
        () -> "of a list of " + BATCH + " messages, those at the positions "
            + missing.stream().map(batch::indexOf).toList() + " never arrived");
  }
}
