// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.map;

import io.quorate.cli.console.UsageException;
import io.quorate.concurrent.Waits;
import io.quorate.model.Bytes;
import io.quorate.structures.ConnectionState;
import io.quorate.structures.ReplicatedMap;
import io.quorate.structures.Structures;
import io.quorate.structures.Versioned;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code map}, and its subcommands except {@code list}. */
@Command(
    name = "map",
    description = "Reads and changes a map of the structures, with the rights of a client.",
    subcommands = {
      MapListCommand.class,
      MapCommand.Get.class,
      MapCommand.Put.class,
      MapCommand.Remove.class,
      MapCommand.Watch.class
    })
public final class MapCommand {
  private MapCommand() {}

  /** A command that needs the name of a map. */
  abstract static class OfOneMap extends MapSubcommand {
    @Parameters(index = "0", paramLabel = "MAP", description = "Name of the map.")
    private String name;

    abstract int runOnMap(ReplicatedMap<Bytes> map, Structures structures) throws Exception;

    @Override
    final int runOn(Structures structures) throws Exception {
      return runOnMap(map(structures, name), structures);
    }
  }

  @Command(
      name = "get",
      description =
          "Prints a value, into a pipe or a file as its exact bytes. Exits with 1 if the key is absent.")
  static final class Get extends OfOneMap {
    @Parameters(index = "1", paramLabel = "KEY", description = "Key of the entry.")
    private String typedKey;

    @Override
    int runOnMap(ReplicatedMap<Bytes> map, Structures structures) {
      String key = text(typedKey);
      Versioned<Bytes> state = map.getVersioned(key);
      Bytes value = state.value();
      if (output.isJson()) {
        output.print(json(key, state), "");
      } else if (value == null) {
        throw new IllegalStateException(
            "the map " + Escapes.format(map.getName()) + " has no key " + Escapes.format(key));
      } else if (output.takesBytes()) {
        output.write(value.toByteArray());
      } else {
        output.print(json(key, state), Escapes.format(value));
      }
      return value == null ? 1 : 0;
    }
  }

  @Command(name = "put", description = "Sets a value. The entry then has no expiry and no owner.")
  static final class Put extends OfOneMap {
    private static final int MAX_VALUE_BYTES = 1 << 20;

    @Parameters(index = "1", paramLabel = "KEY", description = "Key of the entry.")
    private String typedKey;

    @Parameters(
        index = "2",
        arity = "0..1",
        paramLabel = "VALUE",
        description = "New value. Default: the bytes of the standard input.")
    private @Nullable String typedValue;

    @Override
    int runOnMap(ReplicatedMap<Bytes> map, Structures structures) throws IOException {
      String key = text(typedKey);
      Bytes value = typedValue == null ? readInput() : bytes(typedValue);
      map.set(key, value);
      output.print(
          new TreeMap<>(Map.of("key", key, "bytes", value.size())),
          "Wrote " + Escapes.format(key) + ".");
      return 0;
    }

    /** Refuses an empty input, which usually comes from an unset variable or a failed command. */
    private Bytes readInput() throws IOException {
      output.note("Reading the value from the standard input.");
      byte[] value = System.in.readNBytes(MAX_VALUE_BYTES + 1);
      if (value.length == 0) {
        throw new UsageException(
            "the standard input is empty. For an empty value, give '' as VALUE");
      } else if (value.length > MAX_VALUE_BYTES) {
        throw new UsageException("the standard input exceeds 1 MiB, which is the limit of a value");
      }
      return Bytes.wrap(value);
    }
  }

  @Command(name = "remove", description = "Removes an entry. An absent key is no error.")
  static final class Remove extends OfOneMap {
    @Parameters(index = "1", paramLabel = "KEY", description = "Key of the entry.")
    private String typedKey;

    @Override
    int runOnMap(ReplicatedMap<Bytes> map, Structures structures) {
      String key = text(typedKey);
      boolean isRemoved = map.delete(key);
      output.print(
          new TreeMap<>(Map.of("key", key, "removed", isRemoved)),
          (isRemoved ? "Removed " : "There was no key ") + Escapes.format(key) + ".");
      return 0;
    }
  }

  @Command(
      name = "watch",
      description =
          "Shows the entries and then their changes, until Ctrl-C. Of quick changes to a key, it may show only the last.")
  static final class Watch extends OfOneMap {
    @Parameters(
        index = "1",
        arity = "0..1",
        paramLabel = "KEY",
        description = "Key to follow. Default: all keys.")
    private String typedKey = "";

    @Option(names = "--prefix", description = "Follow all keys that begin with KEY.")
    private boolean isPrefix;

    private final CompletableFuture<RuntimeException> failure = new CompletableFuture<>();
    private volatile ConnectionState connection = ConnectionState.CONNECTED;

    @Override
    int runOnMap(ReplicatedMap<Bytes> map, Structures structures) throws Exception {
      String key = text(typedKey);
      if (isPrefix || key.isEmpty()) {
        map.addPrefixListener(key, this::print);
      } else {
        map.addListener(key, state -> print(key, state));
      }
      structures.addConnectionListener(this::onConnection);
      throw Waits.get(failure);
    }

    private void print(String key, Versioned<Bytes> state) {
      Bytes value = state.value();
      try {
        output.print(
            json(key, state),
            value == null
                ? "absent\t" + Escapes.format(key)
                : "put\t" + Escapes.format(key) + "\t" + Escapes.format(value));
      } catch (RuntimeException e) {
        failure.complete(e);
      }
    }

    private void onConnection(ConnectionState state) {
      if (state == ConnectionState.DISCONNECTED) {
        output.warn("the cluster does not answer, so the entries may be stale");
      } else if (state != connection) {
        output.note("The cluster answers again.");
      }
      connection = state;
    }
  }
}
