// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.cluster;

import io.quorate.cli.console.Confirmation;
import io.quorate.cli.console.Table;
import io.quorate.cli.console.UsageException;
import io.quorate.client.HeldLock;
import io.quorate.concurrent.Waits;
import io.quorate.model.Bytes;
import io.quorate.text.Printable;
import io.quorate.transport.netty.RaftClient;
import io.quorate.transport.netty.tool.ToolClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The commands {@code lock list} and {@code lock release}. */
@Command(
    name = "lock",
    description = "Takes, shows and releases the locks in the group of the structures.",
    subcommands = {LockCommand.ListHolders.class, LockCommand.Release.class})
public final class LockCommand {
  private LockCommand() {}

  private static List<HeldLock> readAll(RaftClient<Bytes, Bytes> client, boolean ofElections) {
    List<HeldLock> all = new ArrayList<>();
    List<HeldLock> page;
    do {
      String after = all.isEmpty() ? "" : all.getLast().name();
      page = HeldLock.read(Waits.join(ToolClient.of(client).listLocks(ofElections, after)));
      all.addAll(page);
    } while (page.size() == HeldLock.MAX_PAGE);
    return all;
  }

  @Command(name = "list", description = "Shows the holders of locks and the leaders of elections.")
  static final class ListHolders extends ClusterCommand {
    @Override
    protected OnlyGroup onlyGroup() {
      return OnlyGroup.IF_MOST_ANSWER;
    }

    @Override
    public int run(RaftClient<Bytes, Bytes> client) {
      var _ = reports(client); // It explains a wrong group.
      Table table = new Table("NAME", "KIND", "TOKEN", "HOLDER", "SECONDS LEFT", "WAITERS");
      List<Map<String, ?>> list = new ArrayList<>();
      for (boolean ofElections : List.of(false, true)) {
        for (HeldLock held : readAll(client, ofElections)) {
          String kind = held.kind().word();
          table.add(
              Printable.line(held.name()),
              kind,
              held.fence(),
              Printable.line(held.label()),
              held.leaseLeftMillis() / 1000,
              held.waiters());
          Map<String, Object> row = new LinkedHashMap<>();
          row.put("name", held.name());
          row.put("kind", kind);
          row.put("token", held.fence());
          row.put("label", held.label());
          row.put("leaseLeftMillis", held.leaseLeftMillis());
          row.put("waiters", held.waiters());
          list.add(row);
        }
      }
      output.print(Map.of("locks", list), list.isEmpty() ? "No lock is held." : table.toString());
      return 0;
    }
  }

  @Command(name = "release", description = "Frees the lock of a handle whose holder has died.")
  static final class Release extends ClusterCommand {
    private static final String RISK =
        "Its holder may still be running, and only the fencing token stops its writes.";

    /** What is left of a character that is unprintable, or that the locale lacks. */
    private static final Pattern PLACEHOLDER = Pattern.compile("[?\\x{FFFD}]+");

    @Parameters(index = "0", paramLabel = "NAME", description = "Name of the lock.")
    private String name;

    @Parameters(
        index = "1",
        paramLabel = "TOKEN",
        description = "Token of the handle, as lock list shows it.")
    private long token;

    @Mixin
    private final Confirmation confirmation = new Confirmation();

    @Override
    protected OnlyGroup onlyGroup() {
      return OnlyGroup.IF_MOST_ANSWER;
    }

    @Override
    public int run(RaftClient<Bytes, Bytes> client) throws IOException {
      if (name.isEmpty() || token <= 0) {
        throw new UsageException("give a name and a token as lock list shows them");
      }
      var _ = reports(client);
      name = heldName(client);
      String lock = "the lock \"" + Printable.line(name) + "\" with the token " + token;
      confirmation.require("This releases " + lock + ". " + RISK);
      if (!Waits.join(ToolClient.of(client).releaseLock(name, token))) {
        throw new IllegalStateException("no handle holds " + lock + ": " + whyNot(client));
      }
      output.print(new TreeMap<>(Map.of("name", name, "token", token)), "Released " + lock + ".");
      output.warn(RISK);
      return 0;
    }

    /**
     * Finds the lock by its token if the terminal may have changed its name, or the parser, which
     * reads {@code @@} as {@code @}. The rest of the name must fit, because the token may be from
     * another row of the list.
     */
    private String heldName(RaftClient<Bytes, Bytes> client) {
      if (!name.startsWith("@") && !PLACEHOLDER.matcher(name).find()) {
        return name;
      }
      List<String> fitting = readAll(client, /* ofElections= */ false).stream()
          .filter(held -> held.fence() == token)
          .map(HeldLock::name)
          .filter(namesThatArriveAs(name).asMatchPredicate())
          .toList();
      return fitting.size() == 1 ? fitting.get(0) : name;
    }

    /** A lost character leaves one placeholder, or one for each of its bytes. */
    private static Pattern namesThatArriveAs(String typed) {
      StringBuilder regex = new StringBuilder(typed.startsWith("@") ? "@?" : "");
      int end = 0;
      for (Matcher run = PLACEHOLDER.matcher(typed); run.find(); end = run.end()) {
        regex.append(Pattern.quote(typed.substring(end, run.start())));
        regex.append("[?[^ -~]]{1,").append(run.group().length()).append('}');
      }
      return Pattern.compile(regex + Pattern.quote(typed.substring(end)));
    }

    private String whyNot(RaftClient<Bytes, Bytes> client) {
      return whyNot(client, /* ofElections= */ false)
          .or(() -> whyNot(client, /* ofElections= */ true))
          .orElse("nobody holds a lock of that name");
    }

    private Optional<String> whyNot(RaftClient<Bytes, Bytes> client, boolean ofElections) {
      return readAll(client, ofElections).stream()
          .filter(held -> held.name().equals(name))
          .map(held -> switch (held.kind()) {
            case HANDLE -> "its holder has the token " + held.fence();
            case LOCK -> "a thread holds it, so it ends with that process";
            case ELECTION -> "that is an election, whose leadership ends with the leader's process";
            case RELEASED -> "its delayed release has the token " + held.fence();
          })
          .findAny();
    }
  }
}
