// SPDX-License-Identifier: Apache-2.0
/**
 * Comparisons of objects and of state machines that name what differs. They run on the test's
 * thread.
 */
@NullMarked
package io.quorate.testing.state;

import org.jspecify.annotations.NullMarked;
