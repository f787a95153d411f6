// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.overview;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.ClientRequest;
import io.quorate.client.ClientResponse;
import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.spi.Unreachable;
import io.quorate.transport.netty.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RecentAnswersTest {
  private final List<BiConsumer<@Nullable ClientResponse, Unreachable>> sent = new ArrayList<>();
  private final List<String> got = new ArrayList<>();
  private long now;
  private final RecentAnswers answers =
      new RecentAnswers((server, group, action, handler) -> sent.add(handler), () -> now);

  private void round() {
    got.clear();
    answers.beginRound();
    for (String server : List.of("a:1", "b:1")) {
      answers.ask(
          NodeAddress.of(server),
          GroupId.FIRST,
          new ClientRequest.ListGroups(1),
          (response, why) ->
              got.add(server + " " + (response == null ? why : "answer " + response.index())));
    }
  }

  private void answer(int question) {
    sent.get(question)
        .accept(
            new ClientResponse(ClientResponse.Outcome.DONE, question, 0, Bytes.EMPTY),
            Unreachable.of(""));
  }

  private List<String> after(long millis) {
    now += millis;
    var _ = answers.answerDue();
    return got;
  }

  @Test
  void aPausedServerIsLateAndThenSilentWhileTheOtherStaysCurrent() {
    round();
    answer(0);
    answer(1);
    round();
    answer(2);
    assertThat(after(0)).containsExactly("a:1 answer 2");
    assertThat(after(RecentAnswers.TIMEOUT_MILLIS)).endsWith("b:1 answer 1");

    now = RecentAnswers.SILENT_MILLIS;
    round();
    answer(4);
    assertThat(after(0)).containsExactly("a:1 answer 4", "b:1 no answer in time");
    assertThat(sent).as("b gets no second question").hasSize(5);
  }

  @Test
  void answersFromBeforeAPauseOfTheToolAreNotUsed() {
    round();
    answer(0);
    answer(1);
    now += 60_000;
    round();
    assertThat(after(RecentAnswers.TIMEOUT_MILLIS)).isEmpty();
  }

  @Test
  void noRoundWaitsForAServerThatHasFailed() {
    round();
    sent.get(0).accept(null, Unreachable.of("refused"));
    round();
    assertThat(after(0)).containsExactly("a:1 refused");
  }
}
