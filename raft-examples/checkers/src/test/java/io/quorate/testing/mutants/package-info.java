// SPDX-License-Identifier: Apache-2.0

/**
 * Checks that the tests find bugs. It puts one bug at a time into the core or the runtime, and lets
 * each layer of tests search for it. {@code mutants.txt} lists the bugs, and
 * {@code docs/contribute/correctness.md} shows which layer found which bug.
 */
@NullMarked
package io.quorate.testing.mutants;

import org.jspecify.annotations.NullMarked;
