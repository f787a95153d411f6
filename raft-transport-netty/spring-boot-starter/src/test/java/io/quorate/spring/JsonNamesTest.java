// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.EnumNamingStrategies;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.annotation.EnumNaming;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import io.quorate.Codec;
import io.quorate.json.JsonCodec;
import io.quorate.model.Bytes;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A class reads what it writes with the naming annotations of Jackson 2 and of Jackson 3. */
class JsonNamesTest {
  private static final String WITH_JACKSON_2 = "{'@type':'Deposit','amount_in_cents':5,'to':'a',"
      + "'by_kind':{'direct-debit':'direct-debit'},'extra_data':{'created-at':1,'free-text':'b'}}";
  private static final String WITH_JACKSON_3 = "{'@type':'Deposit','amountInCents':5,'to':'a',"
      + "'byKind':{'DIRECT_DEBIT':'DIRECT_DEBIT'},'extraData':{'createdAt':1,'freeText':'b'}}";

  /** The classes below, after their imports have moved. */
  private static final String MOVED = """
      import com.fasterxml.jackson.annotation.JsonProperty;
      import java.util.Map;
      import tools.jackson.databind.*;
      import tools.jackson.databind.annotation.*;

      @JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
      sealed interface Command {}
      record Deposit(long amountInCents, @JsonProperty("to") String accountName,
          Map<Kind, Kind> byKind, Note extraData) implements Command {}
      @EnumNaming(EnumNamingStrategies.KebabCaseStrategy.class)
      enum Kind { DIRECT_DEBIT }
      class Base { long createdAt; }
      @JsonNaming(PropertyNamingStrategies.KebabCaseStrategy.class)
      class Note extends Base { String freeText; }
      """;

  @JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
  sealed interface Command {}

  record Deposit(
      @JsonAlias("cents") long amountInCents,
      @JsonProperty("to") String accountName,
      Map<Kind, Kind> byKind,
      Note extraData)
      implements Command {}

  @EnumNaming(EnumNamingStrategies.KebabCaseStrategy.class)
  enum Kind {
    DIRECT_DEBIT
  }

  static class Base {
    long createdAt;
  }

  @JsonNaming(PropertyNamingStrategies.KebabCaseStrategy.class)
  static final class Note extends Base {
    String freeText;
  }

  private static <T> String rewrite(Class<T> type, String json) {
    Codec<T> codec = JsonCodec.of(type);
    return codec
        .encode(codec.decode(Bytes.utf8(json.replace('\'', '"'))))
        .toUtf8()
        .replace('"', '\'');
  }

  @Test
  void withJackson2() {
    for (String json :
        List.of(WITH_JACKSON_2, WITH_JACKSON_3, WITH_JACKSON_3.replace("amountInCents", "cents"))) {
      assertThat(rewrite(Command.class, json)).isEqualTo(WITH_JACKSON_2);
    }
    assertThatThrownBy(
            () -> rewrite(Command.class, WITH_JACKSON_3.replace("'to'", "'accountName'")))
        .hasMessageContaining("Unrecognized field \"accountName\"");
  }

  @Test
  void withJackson3(@TempDir Path classes) throws Exception {
    Path source = Files.writeString(classes.resolve("Moved.java"), MOVED);
    assertThat(ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, "-proc:none", "-parameters", source.toString()))
        .isZero();
    try (var loader =
        new URLClassLoader(new URL[] {classes.toUri().toURL()}, getClass().getClassLoader())) {
      for (String json : List.of(WITH_JACKSON_2, WITH_JACKSON_3)) {
        assertThat(rewrite(loader.loadClass("Command"), json)).isEqualTo(WITH_JACKSON_3);
      }
    }
  }

  abstract static sealed class Order {
    final int cost;

    Order(int cost) {
      this.cost = cost;
    }
  }

  /** What Kotlin makes of {@code object Reset : Order(1)}. */
  static final class Reset extends Order {
    public static final Reset INSTANCE = new Reset();

    private Reset() {
      super(1);
    }
  }

  @Test
  void aKotlinObjectKeepsItsIdentity() {
    Codec<Order> codec = JsonCodec.of(Order.class);
    assertThat(codec.encode(Reset.INSTANCE).toUtf8()).isEqualTo("{\"@type\":\"Reset\",\"cost\":1}");
    assertThat(codec.decode(codec.encode(Reset.INSTANCE))).isSameAs(Reset.INSTANCE);
    assertThat(JsonCodec.of(Reset.class).decode(Bytes.utf8("{\"cost\":2}")))
        .isSameAs(Reset.INSTANCE);
    assertThat(Reset.INSTANCE.cost).isEqualTo(1);
  }
}
