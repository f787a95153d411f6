// SPDX-License-Identifier: Apache-2.0
/**
 * The writers and readers of the servers that each release has stored. They are in this module
 * because it has both kinds of log.
 */
@NullMarked
package io.quorate.storage.rocksdb.formats;

import org.jspecify.annotations.NullMarked;
