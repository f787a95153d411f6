// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Bytes;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

@SuppressWarnings({"ArrayRecordComponent", "UnusedVariable"}) // Results may have any form.
class ValueTextTest {
  private record Receipt(byte[] id, Optional<int[]> seats, Object detail) {}

  private static final class Plain {
    @Nullable
    Object next;
  }

  @Test
  void tellsWhenATextLacksAFieldAndSoIsNotForPeople() {
    record Answer(boolean done) {}
    ValueText text = ValueText.omittingUnusedFields();

    assertThat(text.of(new Answer(true))).isEqualTo("Answer[done=true]");
    assertThat(text.hasOmitted()).isFalse();
    assertThat(text.of(new Answer(false))).isEqualTo("Answer[]");
    assertThat(text.hasOmitted()).isTrue();
  }

  @Test
  void bytesOfJsonAreShownAsJson() {
    for (String json : List.of("{\"a\":\"ä\"}", "[1]", "\"a\"", "-1.5", "false", "null")) {
      assertThat(ValueText.shown(Bytes.utf8(json))).isEqualTo(json);
      assertThat(ValueText.ofCommand(Bytes.utf8(json))).isEqualTo(json);
    }
    assertThat(ValueText.shown(Bytes.utf8("!sold out"))).isEqualTo("refused: sold out");
    assertThat(ValueText.shown(Bytes.wrap(new byte[] {'{', -1}))).isEqualTo("0x7bff");
  }

  @Test
  void equalValuesHaveEqualTexts() {
    ValueText text = new ValueText();
    Plain cycle = new Plain();
    cycle.next = cycle;

    assertThat(text.of(new Receipt(new byte[] {1, -1}, Optional.of(new int[] {2}), cycle)))
        .isEqualTo("Receipt[detail=Plain[next=(cycle)], id=0x01ff, seats=Optional[[2]]]");
    assertThat(text.of(new LinkedHashSet<>(List.of("b", "a")))).isEqualTo("[\"a\", \"b\"]");
    assertThat(text.of(Map.of(2, Bytes.utf8("A"), 1, List.of()))).isEqualTo("[1=[], 2=0x41]");
    assertThat(text.isComplete()).isTrue();
  }

  private static final class Payment {
    private final Object amount;

    Payment(Object amount) {
      this.amount = amount;
    }

    @Override
    public String toString() {
      return "a payment";
    }
  }

  @Test
  void fieldsCountAndNotWhatToStringShows() {
    ValueText text = new ValueText();

    assertThat(text.of(new Payment(new BigDecimal("9.90")))).isEqualTo("Payment[amount=9.90]");
    assertThat(text.of(new Payment(new LinkedHashSet<>(List.of(2, 1)))))
        .isEqualTo("Payment[amount=[1, 2]]");
    assertThat(text.isComplete()).isTrue();
  }

  private record Message(
      int id,
      int memoizedSize,
      int memoizedHashCode,
      byte memoizedIsInitialized,
      int seatsMemoizedSerializedSize) {}

  @Test
  void theCachesOfProtobufDoNotCount() {
    assertThat(new ValueText().of(new Message(7, 2, 99, (byte) 1, 4))).isEqualTo("Message[id=7]");
  }

  @Test
  void aHugeGraphOfObjectsIsLeftToToStringAndReported() {
    Object graph = 1;
    for (int i = 0; i < 30; i++) {
      graph = new Payment(List.of(graph, graph));
    }
    ValueText text = new ValueText();

    assertThat(text.of(graph)).isEqualTo("a payment");
    assertThat(text.isComplete()).isFalse();
  }

  @Test
  void identitiesAreLeftOutAndReported() {
    ValueText text = new ValueText();

    assertThat(text.of(new CompletableFuture<>())).contains("CompletableFuture@[");
    assertThat(text.isComplete()).isFalse();
  }

  @Test
  void theDriverListsAllClassesOfItsPackage() throws IOException {
    try (Stream<Path> sources = Files.list(Path.of("src/main/java/io/quorate/rehearsal/driver"))) {
      assertThat(sources.map(file -> String.valueOf(file.getFileName())))
          .containsExactlyInAnyOrderElementsOf(Stream.concat(
                  Driver.CLASSES.stream().map(type -> type.getSimpleName() + ".java"),
                  Stream.of("package-info.java"))
              .toList());
    }
  }
}
