// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.cluster;

import io.quorate.cli.console.Table;
import io.quorate.cli.console.UsageException;
import io.quorate.cli.status.ClusterStatus;
import io.quorate.cli.status.CommandVersions;
import io.quorate.concurrent.Waits;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.transport.netty.RaftClient;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code version}. */
@Command(
    name = "version",
    description = "Shows the version of the commands, or raises it after a rolling upgrade.")
public final class VersionCommand extends ClusterCommand {
  @Parameters(
      arity = "0..1",
      paramLabel = "N",
      description = "New version. All members must support it, and there is no way back.")
  private @Nullable Integer version;

  /** Scripts pass it to every command that cannot be undone, and others rely on no question. */
  @Option(names = "--yes", description = "Has no effect, because this command never asks.")
  @SuppressWarnings("UnusedVariable")
  private boolean yes;

  @Override
  protected OnlyGroup onlyGroup() {
    return version == null ? OnlyGroup.IF_MOST_ANSWER : OnlyGroup.NEVER;
  }

  @Override
  public int run(RaftClient<Bytes, Bytes> client) {
    Integer wanted = version;
    if (wanted != null && wanted == 0) {
      throw new UsageException("the versions begin with 1");
    }
    ClusterConfiguration present = ClusterStatus.best(
            wanted == null ? reports(client) : reportsBeforeChange(client))
        .configuration();
    ClusterConfiguration members =
        wanted == null ? present : Waits.join(client.change(change -> change.version(wanted)));
    print(CommandVersions.of(members));
    return 0;
  }

  private void print(CommandVersions versions) {
    Table table = new Table("SERVER", "SUPPORTS");
    List<Map<String, ?>> list = new ArrayList<>();
    versions.supported().forEach((id, supported) -> {
      table.add(id, supported);
      Map<String, Object> member = new LinkedHashMap<>();
      member.put("id", id);
      member.put("supports", supported);
      list.add(member);
    });
    Map<String, Object> map = new LinkedHashMap<>();
    map.put("version", versions.current());
    map.put("members", list);
    output.print(map, table + System.lineSeparator() + versions);
  }
}
