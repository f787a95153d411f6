// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.map;

import io.quorate.Codec;
import io.quorate.cli.cluster.ClusterCommand;
import io.quorate.cli.cluster.GroupOne;
import io.quorate.cli.console.Output;
import io.quorate.cli.console.UsageException;
import io.quorate.model.Bytes;
import io.quorate.structures.RemoteStructures;
import io.quorate.structures.ReplicatedMap;
import io.quorate.structures.Structures;
import io.quorate.structures.Versioned;
import io.quorate.transport.netty.RaftClient;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** A command for maps, which uses the cluster as any client of the structures does. */
@Command(defaultValueProvider = GroupOne.class)
abstract class MapSubcommand extends ClusterCommand {
  @Option(
      names = "--escaped",
      description =
          "Read \\xNN in an argument as a byte and \\\\ as a backslash, as list shows them.")
  private boolean isEscaped;

  /** Runs the command, and returns its exit code. */
  abstract int runOn(Structures structures) throws Exception;

  final ReplicatedMap<Bytes> map(Structures structures, String typedName) {
    return structures.map(text(typedName), Codec.bytes());
  }

  @Override
  public final int run(RaftClient<Bytes, Bytes> client) throws Exception {
    try (Structures structures = RemoteStructures.connect(cluster(), this::configure)) {
      // A watch would wait silently for a wrong group or address.
      awaitFirstAnswer(client, structures.counter("-").getAsync());
      return runOn(structures);
    } catch (IllegalArgumentException e) {
      throw new UsageException(Output.reasonOf(e));
    }
  }

  final Bytes bytes(String argument) {
    if (argument.indexOf(0xFFFD) >= 0) {
      throw new UsageException("an argument has bytes that this locale cannot read: use a locale"
          + " with UTF-8, or write them as \\xNN and add --escaped");
    }
    return isEscaped ? Escapes.parse(argument) : Bytes.utf8(argument);
  }

  final String text(String argument) {
    String text = Escapes.textOf(bytes(argument));
    if (text == null) {
      throw new UsageException("a name or a key must be text in UTF-8");
    }
    return text;
  }

  /** Returns the JSON of a key. Its {@code value} is null for bytes that are no text. */
  static Map<String, ?> json(String key, Versioned<Bytes> state) {
    Bytes value = state.value();
    Map<String, @Nullable Object> json = new LinkedHashMap<>();
    json.put("key", key);
    json.put("present", state.isPresent());
    json.put("version", state.version());
    json.put("value", value == null ? null : Escapes.textOf(value));
    json.put(
        "base64", value == null ? null : Base64.getEncoder().encodeToString(value.toByteArray()));
    return json;
  }
}
