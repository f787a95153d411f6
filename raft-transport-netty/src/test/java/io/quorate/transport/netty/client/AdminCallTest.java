// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.UnavailableException;
import io.quorate.client.ClientRequest;
import io.quorate.client.ClientResponse;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Which requests of an operator are repeated. */
class AdminCallTest {
  @Test
  void onlyAListingGoesOnAfterALostAnswer() {
    assertThat(isOverAfterLoss(new ClientRequest.ListLocks(false, ""))).isFalse();
    assertThat(isOverAfterLoss(new ClientRequest.ReleaseLock("a", 7))).isTrue();
  }

  private static boolean isOverAfterLoss(ClientRequest.Action action) {
    AdminCall<?> call = new AdminCall<>(
        action,
        ClientResponse::content,
        UnavailableException::new,
        ClientCall.deadlineAfter(Duration.ofHours(1)));
    call.retries.onSent();
    call.retries.onLost();
    return call.isOver();
  }
}
