// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.RaftException;
import io.quorate.ReadTimeoutException;
import io.quorate.core.api.WaitLimits;
import io.quorate.runtime.request.PendingRequest;
import org.junit.jupiter.api.Test;

/** The request timeout is 100. */
class RequestSampleTest {
  private final RequestSample sample = new RequestSample(new WaitLimits(100));

  private PendingRequest<String> request(long madeAt, long deadline) {
    PendingRequest<String> request = new PendingRequest<>(madeAt, deadline) {
      @Override
      protected RaftException timeout() {
        return new ReadTimeoutException(1);
      }
    };
    sample.offer(request);
    return request;
  }

  @Test
  void aWaitCountsUntilNoRequestFollows() {
    request(0, 30);
    request(20, 50);
    assertThat(sample.measure(30)).isEqualTo(30);
    assertThat(sample.measure(50)).isEqualTo(30);
    assertThat(sample.measure(60)).isZero();
    assertThat(sample.isActive()).isFalse();
  }

  @Test
  void aSuccessEndsTheWaitOfEarlierTimeouts() {
    request(0, 100);
    assertThat(sample.measure(100)).isEqualTo(100);
    PendingRequest<String> next = request(108, 208);
    assertThat(sample.measure(109)).isEqualTo(100);
    next.succeed("done");
    assertThat(sample.measure(110)).isEqualTo(1);
  }

  @Test
  void timeoutsAddUpOnlyBesideSlowWork() {
    for (int now = 10; now <= 100; now += 10) {
      request(now - 10, now);
      sample.measure(now);
      assertThat(sample.failingFor(now >= 50, now)).isEqualTo(Math.max(0, now - 50));
    }
    request(100, 110).succeed("done");
    sample.measure(101);
    assertThat(sample.failingFor(true, 101)).isZero();
  }

  @Test
  void aLongTimeoutCountsLess() {
    request(0, 400);
    assertThat(sample.measure(200)).isEqualTo(50);
  }
}
