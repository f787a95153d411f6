// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.feature;

import static io.quorate.runtime.SteppedNode.A;
import static io.quorate.runtime.SteppedNode.B;
import static io.quorate.runtime.SteppedNode.C;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.quorate.Codec;
import io.quorate.RaftNode;
import io.quorate.Recovery;
import io.quorate.client.ClientRequest;
import io.quorate.client.ClientRequest.Status;
import io.quorate.client.ClientResponse;
import io.quorate.client.ClientResponse.Outcome;
import io.quorate.client.ForcedConfigurationCandidate;
import io.quorate.client.StatusFormat;
import io.quorate.fixtures.FaultyStorage;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.message.types.AdminRequest;
import io.quorate.message.types.AdminResponse;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.GroupId;
import io.quorate.model.HardState;
import io.quorate.model.LogEntry;
import io.quorate.model.NodeId;
import io.quorate.model.RecoveredLog;
import io.quorate.model.SnapshotMetadata;
import io.quorate.model.UnknownFormatException;
import io.quorate.runtime.CoreObserver;
import io.quorate.runtime.FakeTransport;
import io.quorate.runtime.NodeStarter;
import io.quorate.runtime.SteppedNode;
import io.quorate.runtime.SteppedWorkers;
import io.quorate.runtime.start.NodeSettings;
import io.quorate.runtime.start.StartMode;
import io.quorate.runtime.storage.ServerResources;
import io.quorate.spi.LogWrite;
import io.quorate.wire.Envelope;
import io.quorate.wire.Fields;
import io.quorate.wire.WireWriter;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * A server meets what only a later release writes. Its transport and storage declare no support.
 */
class LaterReleaseTest {
  private static final Fields OPTIONAL = Fields.NONE.with(7, Bytes.utf8("later"));
  private static final Fields REQUIRED = OPTIONAL.with(1_007, Bytes.utf8("later"));
  private static final LogEntry EXTENSION =
      new LogEntry(1, 1, EntryKind.EXTENSION, new WireWriter().putInt(9).toBytes());

  @Test
  @DisplayName("a request with an unknown optional field is carried out")
  void optionalField() {
    ClientResponse response = answerTo(request(new Status(), OPTIONAL));
    assertThat(StatusFormat.read(response.content()).status().self()).isEqualTo(A);
  }

  @Test
  @DisplayName("a request with an unknown required field or of an unknown kind is refused")
  void refusals() {
    Bytes unknownKind = new WireWriter().putLong(0).putInt(100).putByte(200).toBytes();
    Bytes unknownOperation =
        new WireWriter().putLong(0).putInt(100).putByte(5).putByte(200).toBytes();
    for (Bytes request : List.of(request(new Status(), REQUIRED), unknownKind, unknownOperation)) {
      ClientResponse response = answerTo(request);
      assertThat(response.outcome()).isEqualTo(Outcome.REFUSED);
      assertThat(response.content().toUtf8()).contains("upgrade");
    }
  }

  @Test
  @DisplayName("a client reads an answer with a field that it does not know")
  void fieldsOfAnswers() {
    ForcedConfigurationCandidate candidate =
        new ForcedConfigurationCandidate(new EntryId(3, 2), 1, true);
    ClientResponse plain = candidate.toResponse();
    ClientResponse later = new ClientResponse(Outcome.DONE, 3, 2, plain.content(), OPTIONAL);

    ClientResponse read = ClientResponse.fromBytes(later.toBytes());
    assertThat(read).isEqualTo(later);
    assertThat(ForcedConfigurationCandidate.of(read)).isEqualTo(candidate);
  }

  @Test
  @DisplayName("forwarded operations and their outcomes follow the rule for unknown fields")
  void forwardedOperations() {
    AdminRequest.Operation operation = new AdminRequest.TransferLeadership(B);
    AdminResponse.Outcome outcome = new AdminResponse.Declined("no");
    assertThat(AdminRequest.Operation.fromBytes(with(OPTIONAL, operation.toBytes())))
        .isEqualTo(operation);
    assertThat(AdminResponse.Outcome.fromBytes(with(OPTIONAL, outcome.toBytes())))
        .isEqualTo(outcome);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> AdminRequest.Operation.fromBytes(with(REQUIRED, operation.toBytes())))
        .withMessageContaining("1007");
  }

  @Test
  @DisplayName("a server stops before an entry of an unknown kind, and applies nothing after it")
  void unknownEntry() {
    FaultyStorage storage = FaultyStorage.holding(
        ClusterConfiguration.ofVoters(List.of(A, B, C)),
        new HardState(1, null, 0),
        List.of(EXTENSION, new LogEntry(2, 1, EntryKind.COMMAND, Bytes.utf8("x"))));
    SteppedNode node = new SteppedNode(SteppedNode.CONFIG, storage, new StartMode.Restart(), null);
    node.append(B, 1, new EntryId(2, 1), 2);
    node.workers.runAll();
    assertThat(node.node.status().stopReason())
        .contains("the extension 9 in entry 1", "a newer version wrote it. Keep the data");
    assertThat(node.applied).isEmpty();
  }

  @Test
  @DisplayName("a node starts with unknown optional facts, but not with required ones")
  void unknownFacts() throws IOException {
    startWith(OPTIONAL).close();
    assertThatIOException()
        .isThrownBy(() -> startWith(REQUIRED))
        .withMessageContaining("the required field 1007 in the stored state of group 0")
        .withMessageContaining("a newer version wrote it. Keep the data")
        .matches(UnknownFormatException::isCauseOf);
  }

  @Test
  @DisplayName("repairs change nothing in a log with unknown required facts")
  void repairs() {
    MemoryLogStorage storage = storageWith(REQUIRED, A, B, C);
    storage.write(List.of(new LogWrite(
        GroupId.FIRST,
        new HardState(1, null, 0),
        null,
        0,
        List.of(new LogEntry(1, 1, EntryKind.COMMAND, Bytes.utf8("x"))))));
    RecoveredLog before = storage.recover(GroupId.FIRST).orElseThrow();
    assertThatIOException()
        .isThrownBy(() -> Recovery.forceConfiguration(storage, A, List.of(A)))
        .matches(UnknownFormatException::isCauseOf);
    assertThatIOException()
        .isThrownBy(() -> Recovery.skip(storage, 1))
        .matches(UnknownFormatException::isCauseOf);
    assertThat(storage.recover(GroupId.FIRST)).contains(before);
  }

  @Test
  @DisplayName("facts that cannot be read count as damage, and not as those of a later release")
  void damagedFacts() {
    assertThatIOException()
        .isThrownBy(
            () -> Extensions.requireKnownFacts(GroupId.FIRST, REQUIRED.toBytes().until(6)))
        .withMessageContaining("damaged")
        .matches(e -> !UnknownFormatException.isCauseOf(e));
  }

  private static MemoryLogStorage storageWith(Fields facts, NodeId... voters) {
    MemoryLogStorage storage = MemoryLogStorage.create();
    SnapshotMetadata base =
        SnapshotMetadata.bootstrap(ClusterConfiguration.ofVoters(List.of(voters)));
    storage.writeWithFacts(
        List.of(LogWrite.base(GroupId.FIRST, base)), Map.of(GroupId.FIRST, facts.toBytes()));
    return storage;
  }

  private static RaftNode<String, String> startWith(Fields facts) throws IOException {
    return NodeStarter.start(
        new ServerResources(new FakeTransport(A), storageWith(facts, A), null),
        new NodeSettings<String, String>(
            GroupId.FIRST,
            entry -> "",
            Codec.utf8(),
            SteppedNode.CONFIG,
            new StartMode.Restart(),
            List.of()),
        new SteppedWorkers(),
        new SplittableRandom(1),
        CoreObserver.NONE);
  }

  private static Bytes with(Fields fields, Bytes content) {
    return Envelope.begin(fields, 0).putRest(content).toBytes();
  }

  private static Bytes request(ClientRequest.Action action, Fields fields) {
    return new ClientRequest(GroupId.FIRST, 100, action, fields).toBytes();
  }

  private static ClientResponse answerTo(Bytes request) {
    SteppedNode node = new SteppedNode(A).leading();
    List<Bytes> answers = node.transport.request(request);
    node.workers.runAll();
    assertThat(answers).hasSize(1);
    return ClientResponse.fromBytes(answers.get(0));
  }
}
