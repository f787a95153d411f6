// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring.json;

import java.util.Collection;

/**
 * Kotlin's {@code ArrayDeque}, whose ring buffer is not {@code transient}. The position of the
 * elements in that buffer is no part of the state.
 */
final class KotlinDeque {
  static final String NAME = "kotlin.collections.ArrayDeque";

  private KotlinDeque() {}

  /**
   * Returns a deque with the fields that a restore gives it. Stored digests include these fields,
   * so the digest cannot leave them out.
   */
  @SuppressWarnings("unchecked")
  static Object asRestored(Object deque) {
    try {
      Collection<Object> copy =
          (Collection<Object>) deque.getClass().getConstructor().newInstance();
      ((Collection<?>) deque).forEach(copy::add); // The capacity would differ after addAll.
      return copy;
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }
}
