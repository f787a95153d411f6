// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.model.Bytes;
import java.net.URI;
import java.net.URISyntaxException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class CodecTest {
  private final Codec<URI> codec = Codec.serializing(
      uri -> uri.toString().getBytes(UTF_8), bytes -> new URI(new String(bytes, UTF_8)));

  @Test
  @DisplayName("a serializer gets exactly the bytes of its command, and may throw anything")
  void serializing() {
    URI uri = URI.create("a:b");
    assertThat(codec.encode(uri)).isEqualTo(Bytes.utf8("a:b"));
    assertThat(codec.decode(Bytes.utf8(" a:b").from(1))).isEqualTo(uri);
    assertThatThrownBy(() -> codec.decode(Bytes.utf8(" ")))
        .isInstanceOf(IllegalArgumentException.class)
        .hasCauseInstanceOf(URISyntaxException.class);
  }
}
