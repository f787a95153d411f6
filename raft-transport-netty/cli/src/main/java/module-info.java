// SPDX-License-Identifier: Apache-2.0
import org.jspecify.annotations.NullMarked;

/**
 * The program {@code quorate}; an application embeds it with {@code io.quorate.cli.Quorate}. The
 * module keeps the name that Java derived from the jar of earlier releases, so that programs which
 * require it keep working.
 */
@NullMarked
module quorate.cli {
  requires info.picocli;
  requires static io.quorate.structures;
  requires io.quorate.transport.netty;
  requires jdk.unsupported;
  requires static jdk.httpserver;
  requires static org.jspecify;

  exports io.quorate.cli;

  // Only the commands server and map need the structures. Java ignores a static requirement unless
  // something else resolves its module, so this service resolves it whenever it is on the path.
  uses io.quorate.client.BuiltInMachine;

  // Picocli creates the commands, and sets their options.
  opens io.quorate.cli to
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
