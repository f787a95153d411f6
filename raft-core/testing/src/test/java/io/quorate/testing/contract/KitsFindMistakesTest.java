// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.contract;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.memory.MemoryDisk;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.memory.MemoryNetwork;
import io.quorate.message.Message;
import io.quorate.message.MessageCodec;
import io.quorate.message.types.ServerMessage.StatusResponse;
import io.quorate.message.types.TimeoutNow;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.Fork;
import io.quorate.model.HardState;
import io.quorate.model.LogEntry;
import io.quorate.model.LogId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.spi.LogStorage;
import io.quorate.spi.LogWrite;
import io.quorate.spi.Transport;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Logs and transports with a planted mistake. */
class KitsFindMistakesTest {
  /** Returns an object whose method with this name gets a changed list. */
  @SuppressWarnings("unchecked")
  private static <T, E> T changing(
      Class<T> type, T inner, String name, UnaryOperator<List<E>> change, long limit) {
    return type.cast(Proxy.newProxyInstance(
        type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
          if (method.getName().equals(name)) {
            arguments[0] = change.apply((List<E>) arguments[0]);
          }
          return method.getName().equals("maxEntryBytes") ? limit : method.invoke(inner, arguments);
        }));
  }

  private static void assertFinds(String field, UnaryOperator<LogWrite> mistake)
      throws IOException {
    MemoryDisk disk = new MemoryDisk();
    UnaryOperator<List<LogWrite>> change = batch -> batch.stream().map(mistake).toList();
    try (var rig = new LogStorageRig(
        () -> changing(LogStorage.class, MemoryLogStorage.open(disk), "write", change, 0))) {
      assertThatThrownBy(() -> LogAppendChecks.keepsEveryField(rig)).hasMessageContaining(field);
    }
  }

  private static UnaryOperator<LogWrite> inBase(UnaryOperator<ClusterConfiguration> mistake) {
    return write -> {
      SnapshotMetadata base = requireNonNull(write.base());
      var changed = new SnapshotMetadata(
          base.lastIncluded(),
          mistake.apply(base.configuration()),
          base.configurationIndex(),
          base.leftOut(),
          base.time());
      return new LogWrite(write.group(), write.hardState(), changed, 0, write.entries());
    };
  }

  @Test
  void namesTheFieldThatALogLoses() throws IOException {
    assertFinds(
        "base.configuration.outgoingVoters",
        inBase(all -> ClusterConfiguration.ofVoters(all.voters())));
    assertFinds("base.configuration.details", inBase(all -> all.withDetails(new TreeMap<>())));
    assertFinds("hardState.fork", write -> {
      HardState all = requireNonNull(write.hardState());
      var changed = new HardState(
          all.term(),
          all.votedFor(),
          all.appliedIndex(),
          all.diskId(),
          all.promiseNanos(),
          all.failedIndex(),
          all.leftOut(),
          all.cluster(),
          Fork.NONE,
          all.entryTime());
      return new LogWrite(write.group(), changed, write.base(), 0, write.entries());
    });
    assertFinds(
        "term is 1 instead of",
        write -> new LogWrite(
            write.group(),
            write.hardState(),
            write.base(),
            0,
            write.entries().stream()
                .map(all -> new LogEntry(
                    all.index(), (int) all.term(), all.time(), all.kind(), all.payload()))
                .toList()));
  }

  @Test
  void findsALogWhoseFilesLackAWrite() throws IOException {
    try (var rig = new LogStorageRig(Place.inTemporaryDirectory(_ -> MemoryLogStorage.create()))) {
      assertThatThrownBy(() -> LogAppendChecks.survivesKills(rig))
          .hasMessageContaining("the groups that have a log");
    }
  }

  private static void run(
      CheckList.Body<TransportRig> check, long declared, UnaryOperator<List<Message>> mistake)
      throws Exception {
    MemoryNetwork network = new MemoryNetwork();
    try (var rig = new TransportRig(
        self -> changing(Transport.class, network.transport(self), "send", mistake, declared),
        Duration.ZERO)) {
      check.run(rig);
    }
  }

  @Test
  void aLimitMustBeDeclared() throws Exception {
    UnaryOperator<List<Message>> limited = all ->
        all.stream().filter(one -> MessageCodec.encode(one).size() <= 65_000).toList();
    assertThatThrownBy(() -> run(MessageChecks::carriesLargestCommand, Long.MAX_VALUE, limited))
        .hasMessageContaining("maxEntryBytes() must return it");
    run(MessageChecks::carriesLargestCommand, 64_000, limited);
    run(MessageChecks::carriesEveryType, 64_000, limited);
  }

  @Test
  void findsATransportThatSendsOnlyTheFirstMessage() {
    assertThatThrownBy(
            () -> run(MessageChecks::carriesWholeBatches, Long.MAX_VALUE, all -> all.subList(0, 1)))
        .hasMessageContaining("positions [1, 2,");
  }

  @Test
  void findsATransportThatLosesTheContentOfAMessage() {
    UnaryOperator<List<Message>> mistake = all -> all.get(0) instanceof StatusResponse one
        ? List.of(new StatusResponse(one.from(), one.to(), one.number(), Bytes.EMPTY))
        : all;
    assertThatThrownBy(() -> run(MessageChecks::carriesEveryType, Long.MAX_VALUE, mistake))
        .hasMessageContaining("a delivered StatusResponse");
  }

  @Test
  void namesTheFieldThatATransportChanges() {
    UnaryOperator<List<Message>> mistake = all -> all.get(0) instanceof TimeoutNow one
        ? List.of(new TimeoutNow(LogId.FIRST, one.from(), one.to(), 7))
        : all;
    assertThatThrownBy(() -> run(MessageChecks::carriesEveryType, Long.MAX_VALUE, mistake))
        .hasMessageContaining("TimeoutNow: term is 7 instead of 1");
  }
}
