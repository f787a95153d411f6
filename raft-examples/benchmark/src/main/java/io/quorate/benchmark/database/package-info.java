// SPDX-License-Identifier: Apache-2.0
/** A large state in RocksDB, and the state machines that give it to each library. */
@NullMarked
package io.quorate.benchmark.database;

import org.jspecify.annotations.NullMarked;
