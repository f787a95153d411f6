// SPDX-License-Identifier: Apache-2.0
/**
 * A log storage that uses RocksDB. Start with {@link io.quorate.storage.rocksdb.RocksDbLogStorage}.
 *
 * <p>Read the other classes in this order:
 *
 * <ol>
 *   <li>{@code LogStates}: the state of each log in memory
 *   <li>{@code LogBatch} and {@code RangeRead}: writing and reading
 *   <li>{@code EntryFormat} and {@code MetaFormat}: the formats of the records
 *   <li>{@code Database} and {@code NativeLibrary}: the use of RocksDB
 *   <li>{@code DataDirectory}: the lock and the owner of the directory
 *   <li>{@code LogScan}: verification of all data when the storage opens
 *   <li>{@code WalInspection}, {@code WalReader}, {@code BatchReader} and
 *       {@code ManifestInspection}: damage that RocksDB itself does not report
 *   <li>{@code PrefixPurge}: deletion of removed entries
 * </ol>
 */
@NullMarked
package io.quorate.storage.rocksdb;

import org.jspecify.annotations.NullMarked;
