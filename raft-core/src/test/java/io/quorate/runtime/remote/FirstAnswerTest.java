// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.remote;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.client.ClientRequest;
import io.quorate.client.ClientResponse;
import io.quorate.client.GroupIdentity;
import io.quorate.client.IdentityFields;
import io.quorate.model.GroupId;
import io.quorate.runtime.SteppedNode;
import io.quorate.runtime.apply.ClientAccess;
import io.quorate.spi.ClientRole;
import io.quorate.wire.Fields;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A client that uses a new cluster without learning its identity could go on with an empty one. */
class FirstAnswerTest {
  private final SteppedNode node = new SteppedNode(Codec.utf8());
  private final ServedNode<String, String> own = node.served();

  @Test
  void namesAnIdentityThatTheGroupGotWhileTheRequestWaited() {
    assertThat(answerToAnEarlyRequest(IdentityFields.ANY))
        .returns(ClientResponse.Outcome.DONE, ClientResponse::outcome)
        .returns(own.identity(), IdentityFields::namedIn);
  }

  /** A client sends this to an address that it was not given, and takes no identity from there. */
  @Test
  void refusesARequestThatExpectsNoIdentity() {
    assertThat(answerToAnEarlyRequest(IdentityFields.expecting(GroupIdentity.NONE_YET)))
        .returns(ClientResponse.Outcome.TRY_AGAIN, ClientResponse::outcome);
  }

  private ClientResponse answerToAnEarlyRequest(Fields fields) {
    node.workers.hold("log-writer");
    ClientRequestRouter router = node.newRouter();
    router.serve(new ServedNode<>(
        own.api(),
        own.core(),
        own.admission(),
        own.backups(),
        own.watches(),
        own.stateIndex(),
        own.hasOldRules(),
        new ClientAccess<>(Codec.utf8(), Map.of(), Map.of(), false, Map.of())));
    List<ClientResponse> answers = new ArrayList<>();
    router.onRequest(
        new ClientRequest(GroupId.FIRST, 5000, new ClientRequest.OpenSession(1), fields).toBytes(),
        ClientRole.CLIENT,
        answer -> answers.add(ClientResponse.fromBytes(answer)));
    node.workers.runAll();
    assertThat(own.identity().isKnown()).isFalse();

    node.workers.release("log-writer");
    node.workers.pass(SECONDS.toNanos(4));

    assertThat(own.identity().isKnown()).isTrue();
    assertThat(answers).hasSize(1);
    return answers.get(0);
  }
}
