// SPDX-License-Identifier: Apache-2.0
/** A program that uses a segment log with many groups. */
@NullMarked
package io.quorate.compatibility.logs;

import org.jspecify.annotations.NullMarked;
