// SPDX-License-Identifier: Apache-2.0
/**
 * The writing of a backup file, and of the manifest of a backup of many groups. Runs on the thread
 * of its caller.
 */
@NullMarked
package io.quorate.backup.output;

import org.jspecify.annotations.NullMarked;
