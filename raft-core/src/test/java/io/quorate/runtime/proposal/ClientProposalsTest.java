// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.proposal;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Bytes;
import io.quorate.session.SessionCommand;
import io.quorate.session.SessionId;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ClientProposalsTest {
  private static ClientProposals.Key key(String command) {
    return new ClientProposals.Key(
        SessionCommand.payload(new SessionId(1, 7), 1, 1, Bytes.utf8(command)));
  }

  @Test
  @DisplayName("commands with one number have an order, so a hash map searches them as a tree")
  void sameNumber() {
    assertThat(key("a")).hasSameHashCodeAs(key("b"));
    assertThat(new TreeSet<Object>(
            Stream.of("b", "ab", "a", "b").map(ClientProposalsTest::key).toList()))
        .containsExactly(key("a"), key("ab"), key("b"));
  }
}
