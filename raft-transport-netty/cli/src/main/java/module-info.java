// SPDX-License-Identifier: Apache-2.0
import org.jspecify.annotations.NullMarked;

/** The program {@code quorate}; an application embeds it with {@code io.quorate.cli.Quorate}. */
@NullMarked
module quorate.cli {
  requires com.fasterxml.jackson.core;
  requires info.picocli;
  requires io.quorate.rehearsal;
  requires io.quorate.structures;
  requires io.quorate.transport.netty;
  requires jdk.unsupported;
  requires static jdk.httpserver;
  requires static org.jspecify;

  exports io.quorate.cli;

  // Picocli creates the commands, and sets their options.
  opens io.quorate.cli to
      info.picocli;
  opens io.quorate.cli.certificates to
      info.picocli;
  opens io.quorate.cli.cluster to
      info.picocli;
  opens io.quorate.cli.console to
      info.picocli;
  opens io.quorate.cli.directory to
      info.picocli;
  opens io.quorate.cli.lock to
      info.picocli;
  opens io.quorate.cli.map to
      info.picocli;
  opens io.quorate.cli.recovery to
      info.picocli;
  opens io.quorate.cli.server to
      info.picocli;
}
