// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.cluster;

import io.quorate.cli.console.UsageException;
import io.quorate.cli.ui.ClusterMonitor;
import io.quorate.cli.ui.PageServer;
import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.transport.netty.RaftClient;
import io.quorate.transport.netty.overview.LiveOverview;
import io.quorate.transport.netty.overview.Overview;
import io.quorate.transport.netty.tool.ToolClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command {@code ui}. */
@Command(
    name = "ui",
    description =
        "Serves a live page of the cluster until Ctrl-C, with all groups unless --group names one. The page only reads.")
public final class UiCommand extends ClusterCommand {
  @Option(
      names = "--port",
      paramLabel = "PORT",
      description = "Port of the page. Default: a free one.")
  private int port;

  @Option(
      names = "--bind",
      paramLabel = "HOST",
      defaultValue = "127.0.0.1",
      description = "Interface of the page, whose traffic is not encrypted. Default: 127.0.0.1.")
  private String host;

  @Option(
      names = "--allow-stopped",
      description = "Do not count it as a problem if no server runs a group that has data.")
  private boolean allowsStopped;

  @Override
  boolean reportsDisagreement() {
    return true;
  }

  @Override
  boolean takesAllGroups() {
    return true;
  }

  @Override
  public int run(RaftClient<Bytes, Bytes> client) throws IOException, InterruptedException {
    ToolClient tool = ToolClient.of(client);
    InetSocketAddress address = address();
    if (ModuleLayer.boot().findModule("jdk.httpserver").isEmpty()) {
      throw new IllegalStateException(
          "this command needs the module jdk.httpserver: use a full JDK, or start Java with --add-modules jdk.httpserver");
    }
    GroupId only = isGroupNamed() ? group() : null;
    LiveOverview live = tool.liveOverview(only);
    if (!isDown(live.next(List.of()).overview())) {
      var _ = overview(client, only); // It explains a wrong name, group or certificate.
    }
    var monitor = new ClusterMonitor(cluster(), live, tool.identities(), allowsStopped);
    try (PageServer page = new PageServer(address, monitor.routes())) {
      output.print(Map.of("url", page.url()), "The page of " + cluster() + " is at " + page.url());
      boolean hasFailed = false;
      while (true) {
        try {
          monitor.refreshWhenDue();
        } catch (RuntimeException e) {
          if (!hasFailed) {
            output.warn("a refresh has failed, and the page shows the age of its data: " + e);
          }
          hasFailed = true;
        }
      }
    }
  }

  /** Returns whether no server answers, not even with a refusal. */
  private static boolean isDown(Overview overview) {
    return overview.addresses().isEmpty()
        && overview.unanswered().stream()
            .allMatch(given -> switch (given.reason().cause()) {
              case WRONG_SERVER, CERTIFICATE, REFUSED, HANG_UP -> false;
              case BROKEN_LINK, PAUSED, PORT_CLOSED, TIMEOUT, OTHER -> true;
            });
  }

  private InetSocketAddress address() {
    if (port < 0 || port > 65_535) {
      throw new UsageException("--port must be between 0 and 65535, but is " + port);
    }
    InetSocketAddress address = new InetSocketAddress(host, port);
    if (host.isBlank() || address.isUnresolved()) {
      throw new UsageException(
          "--bind needs a name or an IP address of this machine, not \"" + host + "\"");
    }
    return address;
  }
}
