// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.ClientRequest;
import io.quorate.client.ClientResponse;
import io.quorate.message.Message;
import io.quorate.message.types.ServerMessage.StatusRequest;
import io.quorate.message.types.ServerMessage.StatusResponse;
import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.runtime.SteppedWorkers;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Server A fetches the status of B. Server C answers no pings. */
class StatusRelayTest {
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");
  private static final NodeId C = NodeId.of("c");
  private static final StatusRelay.Pages PAGES = (request, limit, responder) ->
      responder.accept(ClientResponse.of(ClientResponse.Outcome.DONE, limit + " groups"));

  private final SteppedWorkers workers = new SteppedWorkers();
  private final List<Message> sent = new ArrayList<>();
  private final List<String> answers = new ArrayList<>();
  private final StatusRelay a = new StatusRelay(A, workers, sent::addAll, B::equals);

  private void ask(NodeId member) {
    a.ask(
        member,
        new ClientRequest(GroupId.FIRST, 1_000, new ClientRequest.ListGroupsOf(member, 512)),
        answer -> answers.add(answer.content().toUtf8()));
  }

  private void answerAs(NodeId server) {
    new StatusRelay(server, workers, sent::addAll, _ -> true)
        .onRequest((StatusRequest) sent.get(0), PAGES);
    a.onResponse((StatusResponse) sent.getLast());
  }

  @Test
  @DisplayName("the client gets one small page, and only from the member that was asked")
  void answersOnce() {
    ask(B);
    answerAs(C);
    a.onResponse(new StatusResponse(B, A, ((StatusRequest) sent.get(0)).number(), Bytes.EMPTY));
    assertThat(answers).isEmpty();

    answerAs(B);
    answerAs(B);
    workers.pass(StatusRelay.TIMEOUT_NANOS);
    assertThat(answers).containsExactly("64 groups");
  }

  @Test
  @DisplayName("a server that is not heard gets no question")
  void unheardMember() {
    ask(C);

    assertThat(sent).isEmpty();
    assertThat(answers).hasSize(1);
  }

  @Test
  @DisplayName(
      "few questions wait for a silent member, and each ends at its timeout or at the close")
  void silentMember() {
    for (int i = 0; i <= StatusRelay.MAX_OPEN_PER_MEMBER; i++) {
      ask(B);
    }
    assertThat(answers).containsExactly("a cannot ask b now");

    workers.pass(StatusRelay.TIMEOUT_NANOS);
    ask(B);
    a.close();
    assertThat(answers)
        .hasSize(StatusRelay.MAX_OPEN_PER_MEMBER + 2)
        .endsWith("a has no answer from b", "a is being closed");
  }

  @Test
  @DisplayName("the questions of one server leave room for those of the others")
  void slowPages() {
    ask(B);
    Bytes question = ((StatusRequest) sent.get(0)).request();
    List<Consumer<ClientResponse>> waiting = new ArrayList<>();
    StatusRelay.Pages slow = (request, limit, responder) -> waiting.add(responder);
    for (int i = 0; i < 100; i++) {
      a.onRequest(new StatusRequest(B, A, 1, question), slow);
    }
    assertThat(waiting).hasSize(StatusRelay.MAX_OPEN_PER_MEMBER);

    a.onRequest(new StatusRequest(C, A, 1, question), slow);
    waiting.get(0).accept(ClientResponse.of(ClientResponse.Outcome.DONE, ""));
    a.onRequest(new StatusRequest(B, A, 1, question), slow);
    assertThat(waiting).hasSize(StatusRelay.MAX_OPEN_PER_MEMBER + 2);
  }
}
