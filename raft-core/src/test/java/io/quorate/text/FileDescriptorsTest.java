// SPDX-License-Identifier: Apache-2.0
package io.quorate.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class FileDescriptorsTest {
  @Test
  @DisplayName("a lack is recognized in the exceptions of the JDK, also as a cause or with advice")
  void lack() {
    IOException lack = new FileSystemException("a", null, "Too many open files");

    assertThat(FileDescriptors.isLack(FileErrors.explain(Path.of("a"), lack))).isTrue();
    assertThat(FileDescriptors.isLack(new IllegalStateException("reading failed", lack)))
        .isTrue();
    assertThat(
            FileDescriptors.isLack(new FileNotFoundException("a (Too many open files in system)")))
        .isTrue();
  }

  @Test
  @DisplayName("other failures are no lack, whatever their file is called")
  void otherFailures() {
    assertThat(FileDescriptors.isLack(new IOException("Input/output error"))).isFalse();
    assertThat(FileDescriptors.isLack(new AccessDeniedException("a"))).isFalse();
    assertThat(FileDescriptors.isLack(new NoSuchFileException("Too many open files")))
        .isFalse();
    assertThat(FileDescriptors.isLack(new FileSystemException("a", null, "Read-only file system")))
        .isFalse();
    assertThat(FileDescriptors.areLacking()).isFalse();
  }
}
