// SPDX-License-Identifier: Apache-2.0
/**
 * The files of the log: their names, their reuse, and the room on their disk. A simulation replaces
 * {@code LogFiles}, through which all access goes. Uses no other package of the log.
 */
@NullMarked
package io.quorate.log.files;

import org.jspecify.annotations.NullMarked;
