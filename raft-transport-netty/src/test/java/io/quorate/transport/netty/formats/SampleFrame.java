// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.formats;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.quorate.CommandDecision;
import io.quorate.Entry;
import io.quorate.ReadConsistency;
import io.quorate.client.ChangesFormat;
import io.quorate.client.ClientRequest;
import io.quorate.client.ClientRequest.Administer;
import io.quorate.client.ClientRequest.Ask;
import io.quorate.client.ClientRequest.BeginBackup;
import io.quorate.client.ClientRequest.DecideCommand;
import io.quorate.client.ClientRequest.ForceConfiguration;
import io.quorate.client.ClientRequest.ListGroups;
import io.quorate.client.ClientRequest.ListGroupsOf;
import io.quorate.client.ClientRequest.OfferFork;
import io.quorate.client.ClientRequest.OpenSession;
import io.quorate.client.ClientRequest.Propose;
import io.quorate.client.ClientRequest.ReadBackup;
import io.quorate.client.ClientRequest.ReadChanges;
import io.quorate.client.ClientRequest.SpreadLeaders;
import io.quorate.client.ClientRequest.Status;
import io.quorate.client.ClientRequest.TakeSnapshot;
import io.quorate.client.ClientResponse;
import io.quorate.client.ClientResponse.Outcome;
import io.quorate.client.StatusFormat;
import io.quorate.message.Message;
import io.quorate.message.types.AdminRequest.TransferLeadership;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterNumber;
import io.quorate.model.EntryId;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.session.SessionCommand;
import io.quorate.session.SessionId;
import io.quorate.testing.contract.SampleMessages;
import io.quorate.transport.netty.cluster.ClusterProof;
import io.quorate.transport.netty.codec.Batch;
import io.quorate.transport.netty.codec.BytesPayload;
import io.quorate.transport.netty.codec.Frame;
import io.quorate.transport.netty.codec.FrameType;
import io.quorate.transport.netty.codec.MemberHosts;
import io.quorate.transport.netty.codec.ProtocolException;
import io.quorate.transport.netty.codec.Wire;
import io.quorate.transport.netty.fixtures.Samples;
import io.quorate.transport.netty.handshake.RawEnd;
import io.quorate.transport.netty.proto.AskGroup;
import io.quorate.transport.netty.proto.Challenge;
import io.quorate.transport.netty.proto.ClusterTold;
import io.quorate.transport.netty.proto.GroupIntroduction;
import io.quorate.transport.netty.proto.Hello;
import io.quorate.transport.netty.proto.Introduction;
import io.quorate.transport.netty.proto.Lane;
import io.quorate.transport.netty.proto.Ping;
import io.quorate.transport.netty.proto.Pong;
import io.quorate.transport.netty.proto.Proof;
import io.quorate.transport.netty.proto.Refusal;
import io.quorate.transport.netty.proto.RefusalCode;
import io.quorate.transport.netty.proto.RequestHeader;
import io.quorate.transport.netty.proto.ResponseHeader;
import io.quorate.transport.netty.proto.Welcome;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A frame with known content.
 *
 * @param content a {@link Message}, a {@link ClientRequest}, a {@link ClientResponse}, the items of
 *     a batch, or the header of a frame that has no payload
 */
record SampleFrame(FrameType type, Object content) {
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");
  private static final ClusterNumber CLUSTER = new ClusterNumber(1, 2);
  private static final RequestHeader REQUEST =
      RequestHeader.newBuilder().setId(5).build();
  private static final ResponseHeader RESPONSE =
      ResponseHeader.newBuilder().setId(5).build();

  /** Size of the largest frame. Larger ones only contain more of the same. */
  private static final int MAX_BYTES = 4_096;

  private record Item(long id, Bytes content) implements Batch.Item {
    @Override
    public long size() {
      return content.size();
    }

    @Override
    public void writeTo(ByteBuffer target) {
      content.writeTo(target);
    }
  }

  /** Returns frames of all types, with all types of messages, requests and responses. */
  @SuppressWarnings("AddressSelection") // The bytes must be equal on every machine.
  static List<SampleFrame> all() {
    List<SampleFrame> frames = new ArrayList<>(ofHandshake());
    frames.add(new SampleFrame(FrameType.PING, Ping.getDefaultInstance()));
    frames.add(new SampleFrame(FrameType.PONG, Pong.newBuilder().addReached("c").build()));
    SampleMessages.ofEveryType(A, B).stream()
        .map(message -> new SampleFrame(FrameType.MESSAGES, message))
        .filter(frame -> frame.toBytes().length <= MAX_BYTES)
        .forEach(frames::add);
    requests()
        .map(action -> new ClientRequest(new GroupId(7), 2_000, action))
        .forEach(request -> frames.add(new SampleFrame(FrameType.REQUEST, request)));
    responses().forEach(response -> frames.add(new SampleFrame(FrameType.RESPONSE, response)));
    List<Item> items = List.of(new Item(5, Bytes.utf8("first")), new Item(6, Bytes.EMPTY));
    frames.add(new SampleFrame(FrameType.REQUESTS, items));
    frames.add(new SampleFrame(FrameType.RESPONSES, items));
    frames.add(new SampleFrame(
        FrameType.HOSTS, MemberHosts.request(new InetSocketAddress("127.0.0.1", 7100))));
    frames.add(new SampleFrame(FrameType.HOSTS, MemberHosts.write(Map.of(B, Bytes.wrap(new byte[] {
      10, 0, 0, 2
    })))));
    return frames;
  }

  private static List<SampleFrame> ofHandshake() {
    Hello hello = Hello.newBuilder()
        .setMagic(RawEnd.MAGIC)
        .setMinVersion(1)
        .setMaxVersion(1)
        .setClusterId("cluster")
        .setLane(Lane.LANE_CONSENSUS)
        .setNodeId("a")
        .setExpectedNodeId("b")
        .setAddress("a.example:7000")
        .setIntroduction(introduction("nonce of a"))
        .build();
    Challenge question = Challenge.newBuilder()
        .setNodeId("b")
        .setIntroduction(introduction("nonce of b"))
        .build();
    Challenge challenge = question.toBuilder()
        .setProof(ClusterProof.ofCalled(CLUSTER, hello, question))
        .build();
    ClusterTold told = ClusterTold.newBuilder()
        .setHigh(CLUSTER.high())
        .setLow(CLUSTER.low())
        .setQuestion(ByteString.copyFromUtf8("question"))
        .build();
    Proof proof = Proof.newBuilder()
        .setProof(ClusterProof.ofCaller(CLUSTER, hello, challenge))
        .setTold(told)
        .build();
    Welcome welcome = Welcome.newBuilder()
        .setVersion(1)
        .setClusterId("cluster")
        .setNodeId("b")
        .build();
    Refusal refusal = Refusal.newBuilder()
        .setCode(RefusalCode.REFUSAL_CODE_UNTRUSTED)
        .setExplanation("why")
        .build();
    GroupIntroduction group = GroupIntroduction.newBuilder()
        .setGroup(7)
        .setClusterHigh(CLUSTER.high())
        .setClusterLow(CLUSTER.low())
        .setDisk(3)
        .setKnownDisk(4)
        .setHasMembers(true)
        .setKnowsReceiver(true)
        .setIsNew(true)
        .build();
    return List.of(
        new SampleFrame(FrameType.HELLO, hello),
        new SampleFrame(FrameType.CHALLENGE, challenge),
        new SampleFrame(FrameType.PROOF, proof),
        new SampleFrame(FrameType.WELCOME, welcome),
        new SampleFrame(FrameType.REFUSAL, refusal),
        new SampleFrame(FrameType.ARRIVING, Ping.getDefaultInstance()),
        new SampleFrame(FrameType.PROOF, proof.toBuilder().setHandsOver(true).build()),
        new SampleFrame(FrameType.LAST, Ping.getDefaultInstance()),
        new SampleFrame(FrameType.GROUP, group),
        new SampleFrame(FrameType.ASK_GROUP, AskGroup.newBuilder().setGroup(7).build()));
  }

  private static Introduction introduction(String nonce) {
    return Introduction.newBuilder()
        .setNonce(ByteString.copyFromUtf8(nonce))
        .setClusterHash(CLUSTER.hash())
        .setKnownDisk(3)
        .setQuestion(ByteString.copyFromUtf8("question"))
        .setGroup(7)
        .build();
  }

  private static Stream<ClientRequest.Action> requests() {
    Bytes question = Bytes.utf8("question");
    return Stream.of(
        new OpenSession(4),
        new Propose(new SessionCommand(new SessionId(5, 4), 3, 2, Bytes.utf8("command"))),
        new Ask("query", ReadConsistency.LINEARIZABLE, question),
        new Ask("query", ReadConsistency.LEASE, question),
        new Ask("query", ReadConsistency.LOCAL, question),
        new Ask("query", ReadConsistency.atLeast(9), question),
        new Status(),
        new ListGroups(512),
        new ListGroupsOf(B, 512),
        new Administer(new TransferLeadership(B)),
        new TakeSnapshot(B),
        new BeginBackup(B),
        new ReadBackup(B, new EntryId(9, 2), 3, 4),
        new SpreadLeaders(),
        new ClientRequest.ListLocks(true, "after"),
        new ClientRequest.ReleaseLock("lock", 9),
        new ReadChanges(9),
        new OfferFork(B),
        new DecideCommand(9, CommandDecision.APPLIED),
        new ForceConfiguration(B, new EntryId(9, 2), List.of(A, B), List.of(B)));
  }

  private static List<ClientResponse> responses() {
    Entry<Bytes> change =
        new Entry<>(9, 2, Instant.ofEpochMilli(1_700_000_000_000L), Bytes.utf8("command"), 3);
    List<ClientResponse> responses = new ArrayList<>();
    for (Outcome outcome : Outcome.values()) {
      responses.add(new ClientResponse(outcome, 9, 2, Bytes.utf8("result")));
    }
    for (Bytes content : List.of(
        ChangesFormat.write(List.of(change)),
        StatusFormat.write(Samples.report(A)),
        Samples.backup().toBytes())) {
      responses.add(new ClientResponse(Outcome.DONE, 0, 0, content));
    }
    return responses;
  }

  byte[] toBytes() {
    if (content instanceof Message message) {
      return Wire.encode(message);
    }
    if (content instanceof ClientRequest request) {
      return Wire.encode(type, REQUEST, new BytesPayload(request.toBytes()));
    }
    if (content instanceof ClientResponse response) {
      return Wire.encode(type, RESPONSE, new BytesPayload(response.toBytes()));
    }
    if (content instanceof Bytes payload) {
      return Wire.encode(type, Batch.HEADER, new BytesPayload(payload));
    }
    if (content instanceof List<?> items) {
      Batch batch = new Batch();
      items.forEach(item -> batch.add((Item) item));
      return Wire.encode(type, Batch.HEADER, batch);
    }
    return Wire.encode(type, (MessageLite) content);
  }

  static SampleFrame fromBytes(byte[] bytes) throws ProtocolException {
    Frame frame = Wire.decode(bytes).get(0);
    Object content = switch (frame.type()) {
      case HELLO -> frame.header(Hello.parser());
      case WELCOME -> frame.header(Welcome.parser());
      case REFUSAL -> frame.header(Refusal.parser());
      case PING, ARRIVING, LAST -> frame.header(Ping.parser());
      case PONG -> frame.header(Pong.parser());
      case CHALLENGE -> frame.header(Challenge.parser());
      case PROOF -> frame.header(Proof.parser());
      case MESSAGES, OLD_MESSAGE, OLD_MESSAGES -> Wire.messages(frame, A, B).getFirst();
      case GROUP -> frame.header(GroupIntroduction.parser());
      case ASK_GROUP -> frame.header(AskGroup.parser());
      case REQUEST -> ClientRequest.fromBytes(frame.payload());
      case RESPONSE -> ClientResponse.fromBytes(frame.payload());
      case HOSTS -> frame.payload();
      case REQUESTS, RESPONSES -> {
        List<Item> items = new ArrayList<>();
        Batch.read(frame, (id, item) -> items.add(new Item(id, item)));
        yield items;
      }
    };
    return new SampleFrame(frame.type(), content);
  }
}
