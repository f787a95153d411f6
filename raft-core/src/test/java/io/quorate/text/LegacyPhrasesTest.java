// SPDX-License-Identifier: Apache-2.0
package io.quorate.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Preview 9 and stored sessions depend on these texts, so none may change. */
class LegacyPhrasesTest {
  private static final String FROZEN = """
      the cluster keeps as many idempotency keys as it may: try again later, or raise maxKeys
      its idempotency key was used with another command
      : try again later
      the state machine could not apply the command:\s
      raft-structures does not know the\s
      a response of\s
      refuses connections
       runs
      no handshake in time
      the certificate
       belongs to another cluster
       names no identity
       names the identity\s
      refused:\s
      ).
      Start it, or check its network.
      Check its process, its disk and its network.
      Start the missing servers.
      the servers have no\s
      the command was applied, but the codec has refused its result:\s
      """;

  @Test
  @DisplayName("each phrase is frozen")
  void phrases() throws IllegalAccessException {
    List<Object> phrases = new ArrayList<>();
    for (Field field : LegacyPhrases.class.getFields()) {
      phrases.add(field.get(null));
    }
    assertThat(phrases).containsExactlyInAnyOrderElementsOf(FROZEN.lines().toList());
  }
}
