// SPDX-License-Identifier: Apache-2.0
package io.quorate.text;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The reason why a server does not answer, by which findings choose their advice. A transport gives
 * it only in words, so it travels as one of the {@link LegacyPhrases}, and the rest of a text is
 * free.
 */
public enum Silence {
  /** A server answers, but it is not the expected one. */
  WRONG_SERVER(
      LegacyPhrases.OTHER_CLUSTER, LegacyPhrases.NO_IDENTITY, LegacyPhrases.EARLY_IDENTITY),
  /** Nothing listens at the address. */
  DOWN(LegacyPhrases.PORT_CLOSED),
  /** The port is open, but the process does not react. */
  PAUSED(LegacyPhrases.NO_HANDSHAKE),
  /** The server runs, but one end does not accept the certificate of the other. */
  CERTIFICATE(LegacyPhrases.CERTIFICATE),

  /** The server runs, and only the link to it is broken. */
  BROKEN_LINK,
  UNKNOWN;

  @SuppressWarnings("ImmutableEnumChecker") // The list is unmodifiable.
  private final List<String> phrases;

  Silence(String... phrases) {
    this.phrases = List.of(phrases);
  }

  /** Returns the reason in the failure of a request. Of several, the first constant counts. */
  public static Silence of(@Nullable String words) {
    return Stream.of(values())
        .filter(reason -> words != null && reason.phrases.stream().anyMatch(words::contains))
        .findFirst()
        .orElse(UNKNOWN);
  }

  /** Returns the reason in the answer of {@code Transport.whyUnreachable} about this server. */
  public static Silence ofPeer(String server, @Nullable String words) {
    return words != null && words.startsWith(server + LegacyPhrases.RUNS) ? BROKEN_LINK : of(words);
  }
}
