// SPDX-License-Identifier: Apache-2.0
/** The results file, its statistics, its tables and its plot. Nothing here measures. */
@NullMarked
package io.quorate.benchmark.results;

import org.jspecify.annotations.NullMarked;
