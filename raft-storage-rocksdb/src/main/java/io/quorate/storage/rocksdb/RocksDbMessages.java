// SPDX-License-Identifier: Apache-2.0
package io.quorate.storage.rocksdb;

import io.quorate.text.SafeLogger;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.Logger;

/** Forwards warnings and errors of RocksDB to slf4j. RocksDB's other messages are dropped. */
final class RocksDbMessages extends Logger {
  private static final SafeLogger LOG = SafeLogger.of("io.quorate.storage.rocksdb");

  RocksDbMessages() {
    super(InfoLogLevel.WARN_LEVEL);
  }

  @Override
  protected void log(InfoLogLevel level, String message) {
    switch (level) {
      case FATAL_LEVEL, ERROR_LEVEL -> LOG.error("RocksDB: {}", message.strip());
      case WARN_LEVEL -> LOG.warn("RocksDB: {}", message.strip());
      default -> LOG.debug("RocksDB: {}", message.strip());
    }
  }
}
