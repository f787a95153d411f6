// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.mutants;

/**
 * Result of the search for a mutant by one layer.
 *
 * @param found whether the layer found the mutant
 * @param how short description of the failure, or an empty string if there was none
 * @param effort part of the budget that was used, see {@link Layer#effort}
 * @param millis duration of the search
 */
record SearchResult(boolean found, String how, int effort, long millis) {

  @Override
  public String toString() {
    return String.format(
        "%s in %.1f s%s",
        found ? "found" : "nothing found", millis / 1000.0, how.isEmpty() ? "" : ": " + how);
  }
}
