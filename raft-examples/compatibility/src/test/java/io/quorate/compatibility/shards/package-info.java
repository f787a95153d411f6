// SPDX-License-Identifier: Apache-2.0
/** A program with several groups, written against preview 4. */
@NullMarked
package io.quorate.compatibility.shards;

import org.jspecify.annotations.NullMarked;
