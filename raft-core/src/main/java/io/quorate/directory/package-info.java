// SPDX-License-Identifier: Apache-2.0
/**
 * The layout of a server's data directory, the checks before its use, and the format of a packed
 * directory. Runs on the thread of its caller, except for the fsyncs of large unpacked files.
 */
@NullMarked
package io.quorate.directory;

import org.jspecify.annotations.NullMarked;
