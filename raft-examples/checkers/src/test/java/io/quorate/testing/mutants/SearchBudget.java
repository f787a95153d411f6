// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.mutants;

import java.nio.file.Path;

/**
 * Budget of a search, the same for every mutant.
 *
 * @param scenarios folder of the scenarios to play
 * @param seeds number of seeds to simulate, starting with seed 1
 */
record SearchBudget(Path scenarios, int seeds) {}
