// SPDX-License-Identifier: Apache-2.0
import org.jspecify.annotations.NullMarked;

/** Locks, elections, counters and maps on Quorate; start at {@code Structures}. */
@NullMarked
module io.quorate.structures {
  requires transitive io.quorate;
  requires static io.quorate.transport.netty;
  requires static org.jspecify;
  requires org.slf4j;

  exports io.quorate.structures;

  // With this service, the CLI finds the module on the path without the option --add-modules.
  provides io.quorate.client.BuiltInMachine with
      io.quorate.structures.state.StructuresMachine;
}
