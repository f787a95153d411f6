// SPDX-License-Identifier: Apache-2.0
/** The writer and the reader of the commands and snapshots that each release has stored. */
@NullMarked
package io.quorate.structures.formats;

import org.jspecify.annotations.NullMarked;
