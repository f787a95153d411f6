// SPDX-License-Identifier: Apache-2.0
/**
 * The replicated state of all structures, and the formats of its commands and snapshots. The state
 * runs on the thread that applies commands. This package knows nothing of the callers' side.
 */
@NullMarked
package io.quorate.structures.state;

import org.jspecify.annotations.NullMarked;
