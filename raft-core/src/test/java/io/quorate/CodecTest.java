// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.model.Bytes;
import io.quorate.text.SafeLogger;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.List;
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

  @Test
  @DisplayName("int64 still reads the first eight of more bytes, but warns once")
  void surplusBytes() {
    Codec<Long> numbers = Codec.int64();
    List<String> lines = new ArrayList<>();
    SafeLogger.redirect(lines::add, () -> {
      assertThat(numbers.decode(numbers.encode(-7L))).isEqualTo(-7);
      assertThat(lines).isEmpty();
      assertThat(numbers.decode(Bytes.utf8("{\"cents\":9800}")))
          .isEqualTo(numbers.decode(Bytes.utf8("{\"cents\":1}")));
    });
    assertThat(lines).singleElement().asString().startsWith("WARN Codec.int64() has got 14 bytes");
  }
}
