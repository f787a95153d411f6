// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class FieldComparisonTest {
  private final FieldComparison comparison = new FieldComparison();

  /** An object without equals, which can be part of a cycle. */
  static final class Node {
    final List<Object> parts = new ArrayList<>();
    final transient long cache = System.nanoTime();

    Node(Object... parts) {
      this.parts.addAll(List.of(parts));
      this.parts.add(this);
    }
  }

  @Test
  void ignoresIdentityAndTheOrderOfSetsMapsAndHeaps() {
    assertThat(comparison.between(
            new Node(
                Set.of(new Node(1), new Node(2)),
                Map.of(new Node(3), new AtomicLong(4)),
                new PriorityQueue<>(List.of(1, 2, 3))),
            new Node(
                new HashSet<>(List.of(new Node(2), new Node(1))),
                Map.of(new Node(3), new AtomicLong(4)),
                new PriorityQueue<>(List.of(1, 3, 2)))))
        .isEmpty();
    assertThat(comparison.unreadable()).isEmpty();
  }

  @Test
  void namesThePath() {
    assertThat(comparison
            .between(
                new Node(Map.of("a", new int[] {1, 2})), new Node(Map.of("a", new int[] {1, 3})))
            .orElseThrow())
        .hasToString("parts[0][a][1] is 3 instead of 2");
    assertThat(comparison.between(Set.of(new Node(1)), Set.of(new Node(2)))).isPresent();
    assertThat(comparison.between(List.of(1, 2), List.of(2, 1))).isPresent();
    assertThat(comparison.between(Map.of(), Map.of(1, 1))).isPresent();
  }

  @Test
  void notesALostOrderOfInsertion() {
    assertThat(comparison.between(
            new LinkedHashSet<>(List.of(1, 2)), new LinkedHashSet<>(List.of(2, 1))))
        .isEmpty();
    assertThat(comparison.unreadable()).singleElement().asString().endsWith("in another order");
  }

  /** An entity that compares only its id, and caches its hash code. */
  static final class Entity {
    final int id;
    int hash;
    final String name;

    Entity(int id, String name) {
      this.id = id;
      this.name = name;
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Entity entity && entity.id == id;
    }

    @Override
    public int hashCode() {
      hash = hash == 0 ? 31 * id : hash;
      return hash;
    }
  }

  @Test
  void ignoresACachedHashCodeButNoOtherFieldThatEqualsOmits() {
    Entity hashed = new Entity(1, "ann");
    assertThat(hashed.hashCode()).isNotZero();
    assertThat(comparison.between(hashed, new Entity(1, "ann"))).isEmpty();
    assertThat(comparison.between(hashed, new Entity(1, "bob")).orElseThrow())
        .hasToString("name is bob instead of ann");
    assertThat(comparison.unreadable()).isEmpty();
  }

  private static List<Object> unreadableList() {
    List<Object> list = new ArrayList<>();
    List<Object> stale = list.subList(0, 0);
    list.add(1);
    return stale;
  }

  @Test
  void notesAnExceptionAndGoesOn() {
    assertThat(comparison
            .between(new Node(unreadableList(), 1), new Node(unreadableList(), 2))
            .orElseThrow())
        .hasToString("parts[1] is 2 instead of 1");
    assertThat(comparison.unreadable())
        .containsExactly("Node.parts cannot be read: java.util.ConcurrentModificationException");
  }

  @Test
  void namesWhatItCannotRead() {
    assertThat(comparison.between(new Node(new Random(1)), new Node(new Random(2))))
        .isEmpty();
    assertThat(comparison.unreadable())
        .singleElement()
        .asString()
        .startsWith("Node.parts is a java.util.Random");
  }
}
