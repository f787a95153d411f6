// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.POJONode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.google.protobuf.StringValue;
import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.StateMachine;
import io.quorate.testing.TestCluster;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@link TestCluster#checkStateMachine} with real libraries, which only this module has. */
@Tag("slow")
class LibraryFieldsTest {
  /** A state machine whose field has one value after a command, and another after a restore. */
  private static final class Holder implements StateMachine<Long, Long> {
    private final transient Object applied;
    private final transient @Nullable Object restored;

    @Nullable
    Object value;

    Holder(Object applied, @Nullable Object restored) {
      this.applied = applied;
      this.restored = restored;
    }

    @Override
    public Long apply(Entry<Long> entry) {
      value = applied;
      return entry.command();
    }

    @Override
    public Capture snapshot() {
      boolean isEmpty = value == null;
      return out -> out.write(isEmpty ? 0 : 1);
    }

    @Override
    public void restore(InputStream in) throws IOException {
      value = in.read() == 0 ? null : restored;
    }
  }

  private record Entity(int id, String name) {
    @Override
    public boolean equals(Object other) {
      return other instanceof Entity entity && entity.id == id;
    }

    @Override
    public int hashCode() {
      return id;
    }
  }

  private static List<String> check(Object applied, @Nullable Object restored) {
    try (var cluster =
        TestCluster.start(1, 1, () -> new Holder(applied, restored), Codec.int64())) {
      cluster.propose(1L);
      return cluster.checkStateMachine();
    }
  }

  @Test
  void comparesProtobufMessagesByTheirContent() throws IOException {
    StringValue tea = StringValue.of("tea");
    assertThat(check(tea, StringValue.parseFrom(tea.toByteArray()))).isEmpty();
    assertThatThrownBy(() -> check(tea, StringValue.of("milk"))).hasMessageContaining("milk");
  }

  @Test
  void onlyNotesAMapperThatIsUnusedOrNotYetCreated() throws IOException {
    ObjectMapper used = new ObjectMapper();
    used.readTree(used.writeValueAsBytes(Map.of("a", new Entity(1, "ann"))));
    assertThat(check(new Object[] {used, used}, new Object[] {new ObjectMapper(), null}))
        .singleElement()
        .asString()
        .contains("Holder.value", "ObjectMapper");
  }

  @Test
  void findsLostStateInTheValuesOfALibrary() {
    assertThatThrownBy(() -> check(new TextNode("ann"), new TextNode("bob")))
        .hasMessageContaining("bob instead of ann");
    assertThatThrownBy(
            () -> check(new POJONode(new Entity(1, "ann")), new POJONode(new Entity(1, "bob"))))
        .hasMessageContaining("name is bob instead of ann");
  }
}
