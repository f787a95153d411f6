// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.admin;

import static io.quorate.runtime.SteppedNode.A;
import static io.quorate.runtime.SteppedNode.B;
import static io.quorate.runtime.SteppedNode.C;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.ClientRequest;
import io.quorate.client.ClientResponse;
import io.quorate.message.types.AdminRequest;
import io.quorate.message.types.AdminRequest.FinishUpgrade;
import io.quorate.message.types.AdminResponse;
import io.quorate.model.GroupId;
import io.quorate.model.LogId;
import io.quorate.runtime.SteppedNode;
import io.quorate.runtime.remote.ClientRequestRouter;
import io.quorate.spi.ClientRole;
import io.quorate.wire.Fields;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Preview 10 can ask to finish the upgrade, and learns that nothing is left to do. */
class FinishRequestTest {
  private final SteppedNode leader = new SteppedNode(A, B, C).leading();

  @Test
  void ofAFollower() {
    long term = leader.node.status().term();
    leader.transport.deliver(
        new AdminRequest(LogId.FIRST, B, A, term, 7, false, new FinishUpgrade()));
    leader.workers.runAll();

    assertThat(leader.transport.takeSent())
        .filteredOn(AdminResponse.class::isInstance)
        .singleElement()
        .matches(answer -> ((AdminResponse) answer).outcome() instanceof AdminResponse.Changed);
  }

  @Test
  void ofTheCommandLine() {
    ClientRequestRouter router = leader.newRouter();
    router.serve(leader.served());
    List<ClientResponse> answers = new ArrayList<>();
    var action = new ClientRequest.Administer(new FinishUpgrade());
    router.onRequest(
        new ClientRequest(GroupId.FIRST, 5000, action, Fields.NONE).toBytes(),
        ClientRole.OPERATOR,
        answer -> answers.add(ClientResponse.fromBytes(answer)));
    leader.workers.runAll();

    assertThat(answers).map(ClientResponse::outcome).containsExactly(ClientResponse.Outcome.DONE);
  }
}
