// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.contract;

import static io.quorate.testing.contract.Assertions.assertEquals;
import static io.quorate.testing.contract.Assertions.assertThrows;
import static io.quorate.testing.contract.LogStorageRig.G;
import static io.quorate.testing.contract.LogStorageRig.base;
import static io.quorate.testing.contract.LogStorageRig.entry;
import static io.quorate.testing.contract.LogStorageRig.state;
import static io.quorate.testing.contract.LogStorageRig.truncate;

import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.spi.LogOutline;
import io.quorate.spi.LogStorage;
import io.quorate.spi.LogWrite;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** Checks of {@link LogStorageContract} for the facts of a group. */
final class LogFactChecks {
  private static final GroupId OTHER = new GroupId(8);
  private static final Bytes FIRST = Bytes.utf8("the first facts");
  private static final Bytes SECOND =
      Bytes.wrap(new byte[LogOutline.MAX_FACTS_BYTES + 2], 1, LogOutline.MAX_FACTS_BYTES);

  private LogFactChecks() {}

  static void keepsFacts(LogStorageRig rig) throws Exception {
    verify(rig, Bytes.EMPTY, Bytes.EMPTY);
    rig.write(Map.of(G, FIRST), truncate(G, 0, entry(1, 1)), truncate(OTHER, 0));
    verify(rig, FIRST, Bytes.EMPTY);
    rig.write(new LogWrite(G, state(2), base(9, 2), 0, List.of(entry(10, 2))));
    rig.write(Map.of(OTHER, SECOND), truncate(G, 10), truncate(OTHER, 0));
    verify(rig, FIRST, SECOND);
    rig.write(Map.of(G, SECOND, OTHER, Bytes.EMPTY), truncate(G, 0), truncate(OTHER, 0));
    verify(rig, SECOND, Bytes.EMPTY);
  }

  static void removesFacts(LogStorageRig rig) throws Exception {
    rig.write(Map.of(G, FIRST, OTHER, SECOND), truncate(G, 0), truncate(OTHER, 0));
    rig.remove(G);
    verify(rig, Bytes.EMPTY, SECOND);
    rig.append(G, entry(1, 1));
    verify(rig, Bytes.EMPTY, SECOND);
  }

  static void refusesFacts(LogStorageRig rig) throws Exception {
    rig.write(Map.of(G, FIRST), truncate(G, 0));
    assertThrows(
        IllegalArgumentException.class,
        () -> rig.write(Map.of(G, SECOND), truncate(G, 0, entry(2, 1))),
        "facts with a gap in the log");
    assertThrows(
        IllegalArgumentException.class,
        () -> rig.write(Map.of(G, SECOND, OTHER, SECOND), truncate(G, 0, entry(1, 1))),
        "facts without a write of their group");
    verify(rig, FIRST, Bytes.EMPTY);
  }

  /** Compares the logs and the facts of both groups, before and after a restart. */
  private static void verify(LogStorageRig rig, Bytes facts, Bytes ofOther) throws IOException {
    List<Bytes> expected = List.of(facts, ofOther);
    assertEquals(expected, facts(rig.storage()), "the facts");
    rig.verify();
    assertEquals(expected, facts(rig.storage()), "the facts after a restart");
  }

  private static List<Bytes> facts(LogStorage storage) throws IOException {
    return List.of(storage.facts(G), storage.facts(OTHER));
  }
}
