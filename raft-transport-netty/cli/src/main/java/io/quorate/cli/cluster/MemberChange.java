// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.cluster;

import io.quorate.RaftStatus;
import io.quorate.cli.status.ClusterStatus;
import io.quorate.concurrent.Waits;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.GroupId;
import io.quorate.model.MembershipChange;
import io.quorate.model.MembershipChange.Kind;
import io.quorate.transport.netty.RaftClient;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** A command that changes the members of one group, and shows them afterwards. */
abstract class MemberChange extends ClusterCommand {
  @Option(
      names = "--unchecked",
      description = "Make the change even if no quorum of the new voters answers."
          + " The cluster then stops until they run.")
  private boolean unchecked;

  abstract MembershipChange change(MembershipChange nothing);

  /** Throws a {@code UsageException} for arguments that the cluster would accept. */
  void check(RaftStatus best) {}

  @Override
  public int run(RaftClient<Bytes, Bytes> client) throws InterruptedException {
    check(ClusterStatus.best(reportsBeforeChange(client)));
    ClusterConfiguration members;
    CatchUpDisplay display = display(client, group());
    try (display) {
      members = Waits.join(request(client, this::change));
    }
    MemberListCommand.print(members, output);
    return 0;
  }

  /** Begins to show the progress, or returns null if this change has no new voter. */
  final @Nullable CatchUpDisplay display(RaftClient<Bytes, Bytes> client, @Nullable GroupId only) {
    MembershipChange change = change(MembershipChange.NONE);
    boolean hasNewVoter =
        !change.nodes(Kind.ADD_VOTER).isEmpty() || !change.nodes(Kind.PROMOTE).isEmpty();
    return hasNewVoter ? new CatchUpDisplay(client, only, output) : null;
  }

  final CompletableFuture<ClusterConfiguration> request(
      RaftClient<Bytes, Bytes> client, UnaryOperator<MembershipChange> change) {
    return unchecked ? client.changeUnchecked(change) : client.change(change);
  }
}
