// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.feature;

/** The locks, elections, counters and map of a coordination service. All methods block. */
interface Coordination {
  void lockAndUnlock(String name) throws Exception;

  /** Campaigns until it leads, and resigns. */
  void leadAndResign(String name) throws Exception;

  void increment(String name) throws Exception;

  /** Writes a key that may not exist yet. */
  default void create(String key, byte[] value) throws Exception {
    put(key, value);
  }

  void put(String key, byte[] value) throws Exception;

  /** Reads a key, and returns the size of its value. */
  int get(String key) throws Exception;
}
