// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import static io.quorate.spring.FrozenShop.COMMANDS;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.fixtures.Frozen;
import io.quorate.json.JsonCodec;
import io.quorate.model.Bytes;
import io.quorate.spring.FrozenJson.Put;
import io.quorate.spring.FrozenJson.Sample;
import io.quorate.spring.FrozenShop.Receipt;
import io.quorate.spring.FrozenShop.State;
import io.quorate.structures.Structures;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Today's starter reads the JSON of each release, and writes the same bytes for an unchanged class.
 * Older servers read those bytes, and an idempotency key is tied to the bytes of its command.
 */
@Timeout(60)
class FrozenJsonTest {
  @RegisterExtension
  final Applications applications = new Applications();

  static List<Path> samples() throws IOException {
    return Stream.concat(FrozenJson.FILE.files().stream(), FrozenJson.EXTREMES.files().stream())
        .toList();
  }

  static List<Path> withClassNames() throws IOException {
    return FrozenJson.OF_JDK_25.files();
  }

  static List<Path> snapshots() throws IOException {
    return FrozenShop.SNAPSHOT.files();
  }

  static List<Path> directories() throws IOException {
    return FrozenShop.APPLICATION.files();
  }

  @ParameterizedTest
  @MethodSource("samples")
  @DisplayName("commands and results keep their meaning and their bytes")
  void values(Path file) throws IOException {
    List<String> lines = Files.readAllLines(file);
    assertThat(lines).isNotEmpty();
    var samples = FrozenJson.samples();
    for (String line : lines) {
      String[] parts = line.split(" ", 2);
      assertKept(parts[0], requireNonNull(samples.get(parts[0]), parts[0]), parts[1]);
    }
  }

  private static <T> void assertKept(String name, Sample<T> sample, String json) {
    Codec<T> codec = JsonCodec.of(sample.type());
    T read = codec.decode(Bytes.utf8(json));
    assertThat(read).as(name).usingRecursiveComparison().isEqualTo(sample.value());
    assertThat(read).as(name).hasSameClassAs(sample.value());
    assertThat(codec.encode(sample.value()).toUtf8()).as(name).isEqualTo(json);
    assertThat(codec.encode(read).toUtf8()).as("%s after reading", name).isEqualTo(json);
  }

  private static Map<String, String> ofJdk25(Path file) throws IOException {
    return Files.readAllLines(file).stream()
        .map(line -> line.split(" ", 2))
        .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1]));
  }

  @ParameterizedTest
  @MethodSource("withClassNames")
  @DisplayName("each JDK reads the names that preview 3 writes for the sealed classes of JDK 25")
  void sealedInJdk(Path file) throws IOException {
    assertThat(ofJdk25(file))
        .containsOnlyKeys("sealed-in-jdk", "times")
        .allSatisfy((name, json) -> {
          Sample<?> sample = FrozenJson.samples().get(name);
          assertThat(JsonCodec.of(sample.type()).decode(Bytes.utf8(json)))
              .isEqualTo(sample.value());
        });
  }

  @Test
  @DisplayName("values keep their digests, which servers store and compare across releases")
  void digests() throws IOException {
    FrozenJson.DIGESTS.assertKept(FrozenJson.digests());
  }

  @ParameterizedTest
  @MethodSource("snapshots")
  @DisplayName("a snapshot keeps its content, its orders and its bytes")
  void snapshot(Path file) throws IOException {
    FrozenShop shop = new FrozenShop();
    try (InputStream in = Files.newInputStream(file)) {
      shop.restore(in);
    }
    assertFilled(shop.state());
    assertThat(shop.json()).isEqualTo(Files.readString(file));
    assertThat(FrozenShop.filled().json()).isEqualTo(Files.readString(file));
  }

  @ParameterizedTest
  @MethodSource("directories")
  @DisplayName("an application continues with its state, its keys and its structures")
  void application(Path archive, @TempDir Path data) throws IOException {
    Frozen.unzip(archive, data);
    try (var application = FrozenShop.start(applications, data)) {
      var node = FrozenShop.node(application);
      assertFilled(node.read(application.getBean(FrozenShop.class)::state).join());
      Instant stored = node.changes(node.status().snapshotIndex() + 1)
          .join()
          .entries()
          .get(0)
          .time();
      // No key can be kept for more than ten years.
      if (Instant.now().isBefore(stored.plus(Duration.ofDays(3649)))) {
        for (int i = 0; i < COMMANDS.size(); i++) {
          assertThat(node.proposeOnce("key " + i, COMMANDS.get(i)).join().result())
              .isEqualTo(new Receipt(i + 1, COMMANDS.get(i)));
        }
      }
      assertThat(node.propose(new Put("plum", "3")).join().result().number()).isEqualTo(5);

      Structures structures = application.getBean(Structures.class);
      assertThat(structures.counter("orders").incrementAndGet()).isEqualTo(5);
      for (int i = 0; i < COMMANDS.size(); i++) {
        assertThat(structures.map("orders").get("order " + i)).isEqualTo("number " + i);
      }
    }
  }

  private static void assertFilled(State state) {
    assertThat(state).usingRecursiveComparison().isEqualTo(FrozenShop.filled().state());
    assertThat(state.history).isEqualTo(COMMANDS);
    assertThat(state.byArrival.keySet()).containsExactly("pear", "apple", "fig");
    assertThat(state.arrived).containsExactly("pear", "apple", "fig");
    assertThat(state.byPrice.values()).containsExactly("fig", "pear", "apple");
  }
}
