// SPDX-License-Identifier: Apache-2.0
/**
 * What Quorate's own logs and snapshot stores share: the names of their files, the search for them,
 * and the description of a snapshot. Runs on the thread of its caller.
 */
@NullMarked
package io.quorate.spi.disk;

import org.jspecify.annotations.NullMarked;
