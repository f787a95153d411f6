// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.annotation.JsonIdentityInfo;
import com.fasterxml.jackson.annotation.ObjectIdGenerators;
import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.model.Bytes;
import io.quorate.testing.TestCluster;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * The module works without Spring. The starter's tests cover the format itself, because they hold
 * the JSON of the releases.
 */
class WithoutSpringTest {
  sealed interface Command {}

  record Add(String shelf, String item, @OmitIfUnused int priority) implements Command {}

  record Share(String from, String to) implements Command {}

  record State(TreeMap<String, ArrayList<String>> shelves) {}

  private static final Codec<Command> CODEC = JsonCodec.of(Command.class);

  static final class Store extends JsonStateMachine<State, Command, Integer> {
    Store() {
      this(JsonSharing.WARN);
    }

    Store(JsonSharing sharing) {
      super(new State(new TreeMap<>()), sharing);
    }

    @Override
    public Integer apply(Entry<Command> entry) {
      var shelves = state().shelves();
      if (entry.command() instanceof Add add) {
        shelves.computeIfAbsent(add.shelf(), _ -> new ArrayList<>()).add(add.item());
      } else if (entry.command() instanceof Share share) {
        shelves.put(share.to(), shelves.get(share.from()));
      }
      return shelves.size();
    }

    @Override
    public long digest() {
      return digestOfState();
    }
  }

  @Test
  void springIsAbsent() {
    assertThatThrownBy(() -> Class.forName("org.springframework.core.ResolvableType"))
        .isInstanceOf(ClassNotFoundException.class);
  }

  @Test
  @DisplayName("a new field is omitted while it is unused, and an unknown one is refused if used")
  void newFields() {
    assertThat(CODEC.encode(new Add("a", "tea", 0)).toUtf8())
        .isEqualTo("{\"@type\":\"Add\",\"shelf\":\"a\",\"item\":\"tea\"}");
    assertThat(CODEC.decode(CODEC.encode(new Add("a", "tea", 2))))
        .isEqualTo(new Add("a", "tea", 2));
    assertThat(CODEC.decode(Bytes.utf8("{\"@type\":\"Share\",\"to\":\"b\",\"fee\":0}")))
        .isEqualTo(new Share(null, "b"));
    assertThatThrownBy(() -> CODEC.decode(Bytes.utf8("{\"@type\":\"Share\",\"fee\":1}")))
        .hasMessageContaining("fee");
  }

  @Test
  @DisplayName("a restore gives the state and its digest, also from a large snapshot")
  void restores() throws IOException {
    for (int length : new int[] {1, 2 << 20}) {
      Store store = new Store();
      store.state().shelves().put("a", new ArrayList<>(List.of("x".repeat(length))));
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      store.snapshot().writeTo(out);

      Store restored = new Store();
      assertThat(restored.digest()).isNotEqualTo(store.digest());
      restored.restore(new ByteArrayInputStream(out.toByteArray()));
      assertThat(restored.state()).isEqualTo(store.state());
      assertThat(restored.digest()).isEqualTo(store.digest());
    }
  }

  @Test
  @DisplayName("the test tools accept a correct state machine, and name a state that is shared")
  void testTools() {
    try (var cluster = TestCluster.start(3, 1, Store::new, CODEC)) {
      cluster.propose(new Add("a", "tea", 0));
      assertThat(cluster.checkStateMachine()).isEmpty();
    }
    assertThatThrownBy(() -> {
          try (var cluster = TestCluster.start(3, 1, Store::new, CODEC)) {
            cluster.propose(new Add("a", "tea", 0));
            cluster.propose(new Share("a", "b"));
          }
        })
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("shelves");
  }

  @Test
  void sharingCanBeAllowed() throws IOException {
    Store store = new Store(JsonSharing.ALLOW);
    ArrayList<String> items = new ArrayList<>();
    store.state().shelves().put("a", items);
    store.state().shelves().put("b", items);
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    store.snapshot().writeTo(out);
    assertThat(Bytes.wrap(out.toByteArray()).toUtf8())
        .isEqualTo("{\"shelves\":{\"a\":[],\"b\":[]}}");
  }

  static class Holder<S> extends JsonStateMachine<S, String, String> {
    Holder(S empty) {
      super(empty);
    }

    @Override
    public String apply(Entry<String> entry) {
      return "";
    }
  }

  @Test
  @DisplayName("the type of the state may come through a generic class, but must be named")
  void typeOfTheState() {
    List<Command> commands = List.of(new Share("a", "b"));
    assertThat(new Holder<List<Command>>(commands) {}.state()).isEqualTo(commands);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new Holder<>(commands))
        .withMessageEndingWith("Holder must name the type of its state");
  }

  @Retention(RetentionPolicy.RUNTIME)
  @JacksonAnnotationsInside
  @JsonIdentityInfo(generator = ObjectIdGenerators.IntSequenceGenerator.class)
  @interface WithIdentity {}

  @WithIdentity
  interface Linked {}

  static class Link implements Linked {
    Ring next;
  }

  static final class Ring extends Link {}

  @Test
  @DisplayName("a cycle is accepted if a supertype has an identity inside another annotation")
  void inheritedIdentity() throws IOException {
    Holder<Ring> holder = new Holder<>(new Ring()) {};
    holder.state().next = holder.state();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    holder.snapshot().writeTo(out);
    holder.restore(new ByteArrayInputStream(out.toByteArray()));
    assertThat(holder.state().next).isSameAs(holder.state());
  }
}
