// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.contract;

import static io.quorate.testing.state.FieldComparison.textOf;

import io.quorate.testing.state.FieldComparison;

/** Assertions without a test framework. */
final class Assertions {
  private Assertions() {}

  /** Fails with this message if the condition is false. */
  static void assertTrue(boolean condition, String message) {
    if (!condition) {
      throw new AssertionError(message);
    }
  }

  static void assertEquals(Object expected, Object actual, String what) {
    if (!expected.equals(actual)) {
      throw new AssertionError(what + ": "
          + new FieldComparison()
              .between(expected, actual)
              .filter(difference -> !difference.path().isEmpty())
              .map(difference -> difference + "; ")
              .orElse("")
          + "expected " + textOf(expected) + " but found " + textOf(actual));
    }
  }

  /** Fails unless the action throws this kind of exception. */
  static void assertThrows(
      Class<? extends Exception> kind, ContractCheck.Body action, String what) {
    try {
      action.run();
    } catch (Exception e) {
      if (kind.isInstance(e)) {
        return;
      }
      throw new AssertionError(what + " failed with " + e + " instead of " + kind.getName(), e);
    }
    throw new AssertionError(what + " did not fail");
  }
}
