// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.contract;

import io.quorate.testing.StateOpener;
import java.io.IOException;
import java.util.Optional;

/**
 * A directory, or something similar, that keeps the data of one storage.
 *
 * @param <T> type of the storage
 */
@FunctionalInterface
public interface Place<T> extends AutoCloseable {
  /** Opens a storage with all data that earlier storages have written here. */
  T open() throws IOException;

  /**
   * Returns another place with the data that would remain if the process were killed now, while its
   * storage is open. Without such a copy, the checks miss a log that commits only when it is
   * closed.
   */
  default Optional<Place<T>> copyAfterKill() throws IOException {
    return Optional.empty();
  }

  /**
   * Returns a place in a new temporary directory, which {@link #copyAfterKill} copies and
   * {@link #close} deletes.
   *
   * @param opener opens a storage that keeps all its files below the directory
   */
  static <T> Place<T> inTemporaryDirectory(StateOpener<T> opener) throws IOException {
    return new DirectoryPlace<>(opener);
  }

  /** Removes the data. Called after the storage is closed. */
  @Override
  default void close() throws IOException {}
}
