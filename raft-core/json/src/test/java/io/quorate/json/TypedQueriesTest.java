// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import io.quorate.Codec;
import io.quorate.json.format.StoredJson;
import io.quorate.model.Bytes;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Year;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A query that a person has typed is understood or refused, and never changed. */
class TypedQueriesTest {
  record Search(
      long minimum,
      Integer most,
      byte level,
      boolean isOpen,
      LocalDate since,
      Instant until,
      Duration age,
      Year year,
      Color color,
      @JsonSerialize(using = ToStringSerializer.class) long id) {}

  private static final Codec<Search> CODEC =
      StoredJson.of(Search.class).withoutGuesses().codec();

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'minimum':12.99", "'minimum':''", "'minimum':null", "'minimum':1,'minimum':2",
            "'most':0.5",
        "'most':''", "'level':200", "'isOpen':2", "'since':20240105", "'since':[2024,1,5]",
        "'until':1704412800", "'until':'20240105'", "'age':5", "'color':1", "'color':'1'"
      })
  void aGuessIsRefused(String field) {
    Bytes json = Bytes.utf8("{" + field.replace('\'', '"') + "}");
    assertThatIllegalArgumentException().isThrownBy(() -> CODEC.decode(json));
  }

  @Test
  void whatTheCodecWritesIsReadAndAMissingFieldIsUnused() {
    var search = new Search(
        12,
        null,
        (byte) -3,
        true,
        LocalDate.EPOCH,
        Instant.EPOCH,
        Duration.ZERO,
        Year.of(2024),
        Color.RED,
        7);
    assertThat(CODEC.decode(CODEC.encode(search))).isEqualTo(search);
    assertThat(CODEC.decode(Bytes.utf8("{\"most\":null}")).minimum()).isZero();
  }
}
