// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.durable;

import io.quorate.Recovery;
import io.quorate.model.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Writes the files of {@link FrozenImportTest} for {@code .ci/freeze-release}. */
class ImportFormatsWriter {
  @Test
  void write(@TempDir Path home) throws IOException {
    var source = new FrozenImportTest.Rows();
    source.text = "imported";
    Path backup = home.resolve("rows.backup");
    NodeId self = FrozenImportTest.SELF;
    Recovery.importState(source, backup);
    Recovery.restore(backup, home.resolve("restored"), self, Map.of(self, ""));
    FrozenImportTest.ARCHIVE.zip(home);
  }
}
