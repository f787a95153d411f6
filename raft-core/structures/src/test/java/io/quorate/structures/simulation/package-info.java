// SPDX-License-Identifier: Apache-2.0
/** The structures in simulated clusters, compared with a specification. */
@NullMarked
package io.quorate.structures.simulation;

import org.jspecify.annotations.NullMarked;
