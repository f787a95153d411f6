// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.json.format.StoredJson;
import io.quorate.model.Bytes;
import io.quorate.spring.FrozenJson.Sample;
import io.quorate.spring.FrozenShop.State;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.core.ResolvableType;

/** An application can change between the classes of the starter and those of raft-json. */
class JsonTwinsTest {
  @Test
  @DisplayName("each frozen sample has the same bytes and the same digest in both")
  void samples() {
    FrozenJson.samples().values().forEach(JsonTwinsTest::assertAlike);
  }

  sealed interface Shape {}

  record Dot(int x) implements Shape {}

  record Box<T extends Shape>(T content, List<T> more) {}

  @Test
  @DisplayName("a generic class without its arguments has the same bytes and the same digest")
  void rawTypes() {
    assertAlike(new Sample<>(Box.class, new Box<>(new Dot(1), List.of(new Dot(2)))));
    assertAlike(new Sample<>(List.class, List.of("a", 1)));
    assertAlike(new Sample<>(Shape[].class, new Shape[] {new Dot(1)}));
  }

  private static <T> void assertAlike(Sample<T> sample) {
    Bytes bytes = JsonCodec.of(sample.type()).encode(sample.value());
    Codec<T> plain = io.quorate.json.JsonCodec.of(sample.type());
    assertThat(plain.encode(sample.value())).isEqualTo(bytes);
    assertThat(plain.decode(bytes)).usingRecursiveComparison().isEqualTo(sample.value());
    assertThat(StoredJson.of(sample.type()).digest(sample.value()))
        .isEqualTo(new io.quorate.spring.json.StoredJson<T>(ResolvableType.forClass(sample.type()))
            .digest(sample.value()));
  }

  static class Plain<S> extends io.quorate.json.JsonStateMachine<S, String, String> {
    Plain(S empty) {
      super(empty);
    }

    @Override
    public String apply(Entry<String> entry) {
      return "";
    }

    @Override
    public long digest() {
      return digestOfState();
    }

    @Override
    public S state() {
      return super.state();
    }
  }

  @ParameterizedTest
  @MethodSource("io.quorate.spring.FrozenJsonTest#snapshots")
  @DisplayName("the plain state machine continues with the snapshots of the starter's releases")
  void snapshots(Path file) throws IOException {
    Plain<State> plain = new Plain<>(new State()) {};
    try (InputStream in = Files.newInputStream(file)) {
      plain.restore(in);
    }
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    plain.snapshot().writeTo(out);
    assertThat(out.toByteArray()).isEqualTo(Files.readAllBytes(file));
    assertThat(plain.digest()).isEqualTo(FrozenShop.filled().digestOfState());
  }

  record Both(
      int id,
      @OmitIfUnused int a,
      @io.quorate.json.OmitIfUnused int b) {}

  static final class StartsUsed {
    @OmitIfUnused
    int tries = 3;
  }

  static final class PlainStartsUsed {
    @io.quorate.json.OmitIfUnused
    int tries = 3;
  }

  static final class Boxed {
    @OmitIfUnused
    Integer count;
  }

  @Test
  @DisplayName("either annotation works with either codec")
  void annotations() {
    List<Function<Class<Object>, Codec<Object>>> codecs =
        List.of(JsonCodec::of, io.quorate.json.JsonCodec::of);
    for (var codec : codecs) {
      @SuppressWarnings("unchecked")
      Function<Object, String> json =
          value -> codec.apply((Class<Object>) value.getClass()).encode(value).toUtf8();
      assertThat(json.apply(new Both(0, 0, 0))).isEqualTo("{\"id\":0}");
      assertThat(json.apply(new Both(0, 1, 2))).isEqualTo("{\"id\":0,\"a\":1,\"b\":2}");
      for (Object wrong : List.of(new StartsUsed(), new PlainStartsUsed())) {
        assertThatThrownBy(() -> json.apply(wrong)).hasMessageContaining("must start as null");
      }
    }
    Plain<Boxed> plain = new Plain<>(new Boxed()) {};
    plain.state().count = 0;
    assertThatThrownBy(() -> plain.snapshot().writeTo(OutputStream.nullOutputStream()))
        .hasMessageContaining("@OmitIfUnused stores null, 0 and empty alike");
  }

  record Upload(Path file) {}

  record Shelf(ArrayList<String> items) {}

  record Shared(Shelf one, Shelf other) {}

  @Test
  @DisplayName("the plain classes warn under their own names")
  void loggers() {
    assertThat(Warnings.during(
            io.quorate.json.JsonCodec.class,
            () -> io.quorate.json.JsonCodec.of(Upload.class).encode(new Upload(Path.of("a")))))
        .singleElement()
        .asString()
        .contains("a relative path");
    Shelf shelf = new Shelf(new ArrayList<>());
    assertThat(Warnings.during(
            io.quorate.json.JsonStateMachine.class,
            () -> new Plain<Shared>(new Shared(shelf, shelf)) {}.digest()))
        .singleElement()
        .asString()
        .contains("shares the value at");
  }

  static class Price {
    int cents;
  }

  @Test
  @DisplayName("the plain codec refuses a proxy of Spring whose data is in its target")
  void proxies() {
    Price target = new Price();
    target.cents = 5;
    Price proxy = (Price) new ProxyFactory(target).getProxy();
    assertThatIllegalArgumentException()
        .isThrownBy(() -> io.quorate.json.JsonCodec.of(Price.class).encode(proxy))
        .withMessageContaining("a proxy keeps its data in its target");
  }
}
