// SPDX-License-Identifier: Apache-2.0
package io.quorate.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Earlier releases depend on these texts, so add to this test and change nothing in it. */
class LegacyPhrasesTest {
  private static final String FROZEN = """
      the idempotency keys are not switched on yet: that needs a leader that has called \
      RaftNode.Builder.keys, and all members must run, with a release, a transport and a storage \
      that support keys
      the cluster keeps as many idempotency keys as it may: try again later, or raise maxKeys
      its idempotency key was used with another command
      : try again later
      the state machine could not apply the command:\s
      maxCommandBytes
      is not that of the structures
      of request is unknown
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
      At least\s
      the servers have no\s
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

  @Test
  @DisplayName("the phrases with a number are frozen")
  void numbers() {
    String full = "a key ends in 12 ms, but now " + LegacyPhrases.KEYS_FULL;
    assertThat(LegacyPhrases.keysFullFor(12)).isEqualTo(full);
    assertThat(LegacyPhrases.millisUntilRoomIn(full)).isEqualTo(12);
    String refusal = "the request of a client has the required field 1010, which";
    assertThat(LegacyPhrases.refusesField(refusal, 1010)).isTrue();
    assertThat(LegacyPhrases.refusesField(refusal, 101)).isFalse();
  }
}
