// SPDX-License-Identifier: Apache-2.0
/** The servers and clients of each library, which run in the measured processes. */
@NullMarked
package io.quorate.benchmark.host;

import org.jspecify.annotations.NullMarked;
