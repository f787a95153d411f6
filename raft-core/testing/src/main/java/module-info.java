// SPDX-License-Identifier: Apache-2.0
import org.jspecify.annotations.NullMarked;

/**
 * Test tools for applications that use Quorate, and for implementations of its plug points; start
 * at {@code io.quorate.testing.TestCluster}.
 */
@NullMarked
@SuppressWarnings("module") // The module io.quorate.json is compiled after this one.
module io.quorate.testing {
  requires transitive io.quorate;
  requires transitive io.quorate.rehearsal;
  requires static com.fasterxml.jackson.core;
  requires jdk.management;

  exports io.quorate.testing;
  exports io.quorate.testing.contract;
  exports io.quorate.testing.history;
  exports io.quorate.testing.state to
      io.quorate.json;
}
