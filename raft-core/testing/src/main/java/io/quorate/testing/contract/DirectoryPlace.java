// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.contract;

import io.quorate.testing.StateOpener;
import io.quorate.testing.files.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** A place in a temporary directory. */
final class DirectoryPlace<T> implements Place<T> {
  private final Path directory = Files.createTempDirectory("quorate-contract-");
  private final StateOpener<T> opener;

  DirectoryPlace(StateOpener<T> opener) throws IOException {
    this.opener = opener;
  }

  @Override
  public T open() throws IOException {
    try {
      return opener.open(directory);
    } catch (IOException | RuntimeException e) {
      throw e;
    } catch (Exception e) {
      throw new IOException(e);
    }
  }

  @Override
  public Optional<Place<T>> copyAfterKill() throws IOException {
    DirectoryPlace<T> copy = new DirectoryPlace<>(opener);
    FileTrees.copy(directory, copy.directory);
    return Optional.of(copy);
  }

  @Override
  public void close() {
    FileTrees.delete(directory);
  }
}
