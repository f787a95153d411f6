// SPDX-License-Identifier: Apache-2.0
/** The things that all parts of a run share, such as its trace and its tally. */
@NullMarked
package io.quorate.testing.simulation.run;

import org.jspecify.annotations.NullMarked;
