// SPDX-License-Identifier: Apache-2.0
/**
 * What a driver of the core sees: the {@link Input}s that it reports, the {@link Effect}s that it
 * carries out, and the requests, options and status in them. Uses no other package of the core.
 */
@NullMarked
package io.quorate.core.api;

import org.jspecify.annotations.NullMarked;
