// SPDX-License-Identifier: Apache-2.0
package io.quorate.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The deprecated size of the block cache, which programs for preview 1 set. */
@SuppressWarnings("deprecation")
class DeprecatedOptionsTest {
  private final RocksDbOptions options = new RocksDbOptions(false, 1 << 20, 2 << 20);

  @Test
  @DisplayName("a size of the cache changes no option, and the options tell the real size")
  void ignoresTheSize() {
    assertThat(new RocksDbOptions(false, 1 << 20, 2 << 20, 5)).isEqualTo(options);
    assertThat(options.withBlockCacheBytes(5)).isEqualTo(options);
    assertThat(options.withBlockCacheBytes(5).blockCacheBytes()).isEqualTo(16 << 20);
  }

  @Test
  @DisplayName("a negative size is refused")
  void refusesANegativeSize() {
    assertThatIllegalArgumentException().isThrownBy(() -> options.withBlockCacheBytes(-1));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new RocksDbOptions(true, 1 << 20, 2 << 20, -1));
  }
}
