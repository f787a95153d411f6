// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.remote;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.client.ClientRequest;
import io.quorate.client.ClientResponse;
import io.quorate.client.IdentityFields;
import io.quorate.model.GroupId;
import io.quorate.runtime.SteppedNode;
import io.quorate.runtime.apply.ClientAccess;
import io.quorate.spi.ClientRole;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FirstAnswerTest {
  /** Otherwise the client could go on with an empty cluster, although it has used this one. */
  @Test
  void namesAnIdentityThatTheGroupGotWhileTheRequestWaited() {
    SteppedNode node = new SteppedNode(Codec.utf8());
    node.workers.hold("log-writer");
    ServedNode<String, String> own = node.served();
    ClientRequestRouter router = node.newRouter();
    router.serve(new ServedNode<>(
        own.api(),
        own.core(),
        own.admission(),
        own.backups(),
        own.watches(),
        own.stateIndex(),
        new ClientAccess<>(Codec.utf8(), Map.of(), Map.of(), false, Map.of())));
    List<ClientResponse> answers = new ArrayList<>();
    router.onRequest(
        new ClientRequest(GroupId.FIRST, 5000, new ClientRequest.OpenSession(1), IdentityFields.ANY)
            .toBytes(),
        ClientRole.CLIENT,
        answer -> answers.add(ClientResponse.fromBytes(answer)));
    node.workers.runAll();
    assertThat(own.identity().isKnown()).isFalse();
    assertThat(answers).isEmpty();

    node.workers.release("log-writer");
    node.workers.pass(SECONDS.toNanos(4));

    assertThat(own.identity().isKnown()).isTrue();
    assertThat(answers)
        .singleElement()
        .returns(ClientResponse.Outcome.DONE, ClientResponse::outcome)
        .returns(own.identity(), IdentityFields::namedIn);
  }
}
