// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.world;

import io.quorate.StateMachine;
import io.quorate.model.NodeId;
import io.quorate.runtime.start.StartMode;
import io.quorate.testing.simulation.client.Clients;
import io.quorate.testing.simulation.client.RemoteClient;
import io.quorate.testing.simulation.machine.Incarnation;
import io.quorate.testing.simulation.network.SimulatedNetwork;
import io.quorate.testing.simulation.plan.Action;
import io.quorate.testing.simulation.plan.RunFeature;
import io.quorate.testing.simulation.plan.Settings;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Sends the requests of a plan to the servers, as clients and operators do. */
public final class PlannedRequests<C, R, S extends StateMachine<C, R>> {
  private final Settings settings;
  private final SimulatedServers<C, R, S> servers;
  private final List<Group<C, R, S>> groups;
  private final Clients<C, R, S> clients;
  private final MembershipChanges<C, R, S> changes;
  private final SimulatedNetwork network;
  private final GroupLifecycle<C, R, S> lifecycle;

  public PlannedRequests(
      Settings settings,
      SimulatedServers<C, R, S> servers,
      List<Group<C, R, S>> groups,
      MembershipChanges<C, R, S> changes,
      SimulatedNetwork network,
      GroupLifecycle<C, R, S> lifecycle) {
    this.settings = settings;
    this.servers = servers;
    this.groups = groups;
    this.clients = groups.get(0).clients();
    this.changes = changes;
    this.network = network;
    this.lifecycle = lifecycle;
  }

  /** Sends a request. Returns false if it makes no sense now. */
  public boolean request(Action.Operation operation) {
    boolean hasKeys = settings.has(RunFeature.IDEMPOTENCY_KEYS);
    return switch (operation) {
      case Action.Propose propose ->
        servers.ifApplies(propose.to(), incarnation -> {
          var _ = clients.propose(incarnation, propose.command());
        });
      case Action.ProposeRemotely propose -> {
        clients.propose(remoteClient(propose.client()), propose.command());
        yield true;
      }
      case Action.ProposeNew propose ->
        servers.ifApplies(propose.to(), incarnation -> {
          var _ = clients.propose(incarnation, propose.command(), propose.release());
        });
      case Action.ReadMany read ->
        servers.ifApplies(
            read.to(), incarnation -> clients.readMany(incarnation, read.reads(), read.query()));
      case Action.Read read ->
        servers.ifApplies(read.to(), incarnation -> {
          var _ = clients.read(incarnation, read.freshness(), read.query());
        });
      case Action.Overload overload -> {
        // The server was only overloaded if it has rejected commands.
        Server<C, R, S> server = servers.find(overload.to());
        Incarnation<C, R, S> incarnation = server == null ? null : server.incarnation();
        yield incarnation != null
            && !incarnation.isWitness()
            && clients.overload(incarnation, overload.commands());
      }
      case Action.ProposeToGroup propose ->
        inGroup(propose.group(), propose.to(), (other, incarnation) -> {
          var _ = other.propose(incarnation, propose.command());
        });
      case Action.ReadFromGroup read ->
        inGroup(read.group(), read.to(), (other, incarnation) -> {
          var _ = other.read(incarnation, read.freshness(), read.query());
        });
      case Action.ProposeOnce once ->
        hasKeys
            && inGroup(once.group(), once.to(), (other, incarnation) -> {
              var _ = other.keyed().propose(incarnation, once.key(), once.variant());
            });
      case Action.ProposeOnceRemotely once -> {
        if (hasKeys) {
          clients.keyed().propose(remoteClient(once.client()), once.key(), once.variant());
        }
        yield hasKeys;
      }
      case Action.Watch watch ->
        inGroup(watch.group(), watch.to(), (other, incarnation) -> {
          Duration timeout = Duration.of(watch.micros(), ChronoUnit.MICROS);
          other.watches().watch(incarnation, watch.entries(), timeout, watch.query());
        });
      case Action.WatchRemotely watch -> {
        Duration timeout = Duration.of(watch.micros(), ChronoUnit.MICROS);
        var _ = clients.watches().watch(remoteClient(watch.client()), watch.entries(), timeout);
        yield true;
      }
      case Action.Join join -> join(join.server());
      case Action.CreateGroup _ -> lifecycle.create();
      case Action.DeleteGroup delete -> lifecycle.delete(delete.group());
      case Action.Upgrade upgrade ->
        restart(upgrade.server(), server -> server.upgrade(upgrade.release()));
      case Action.ChangeSettings change ->
        restart(change.server(), server -> server.configure(settings.config(change)));
      case Action.Change change -> changes.request(change);
      case Action.RaiseVersion raise -> {
        servers.versionRequested(raise.version());
        yield servers.ifUp(Action.LEADER, leader -> {
          Incarnation<C, R, S> asked = changes.anyMember(leader);
          track("version", asked, asked.node().change(change -> change.version(raise.version())));
        });
      }
      case Action.Transfer transfer -> {
        Server<C, R, S> target = servers.find(transfer.target());
        yield target != null
            && servers.ifUp(Action.LEADER, leader -> {
              Incarnation<C, R, S> asked = changes.anyMember(leader);
              track("transfer", asked, asked.node().transferLeadership(target.id()));
            });
      }
      case Action.StepDown _ ->
        servers.ifUp(Action.LEADER, leader -> leader.node().stepDown());
      case Action.Campaign campaign ->
        servers.ifUp(campaign.server(), incarnation -> incarnation.node().campaign());
      case Action.Snapshot snapshot ->
        servers.ifApplies(
            snapshot.server(),
            incarnation -> track("snapshot", incarnation, incarnation.node().snapshot()));
    };
  }

  private RemoteClient<C, R> remoteClient(int number) {
    return groups.get(0).remoteClient(number, network);
  }

  /**
   * Calls the action with the clients of a group and its replica on a server, or on its leader.
   * Returns false if there is no such replica now.
   */
  private boolean inGroup(
      int number, NodeId to, BiConsumer<Clients<C, R, S>, Incarnation<C, R, S>> action) {
    if (number < 0 || number >= groups.size()) {
      return false;
    }
    Group<C, R, S> group = groups.get(number);
    Server<C, R, S> server = to.equals(Action.LEADER) ? null : servers.find(to);
    Incarnation<C, R, S> incarnation =
        server == null ? group.leader() : server.incarnation(group.id());
    if (incarnation == null || incarnation.isWitness()) {
      return false;
    }
    action.accept(group.clients(), incarnation);
    return true;
  }

  private void track(String what, Incarnation<C, R, S> incarnation, CompletableFuture<?> future) {
    clients.requests().track(what, incarnation, future);
  }

  /** Restarts a server after a change of its settings or its release. */
  private boolean restart(NodeId id, Consumer<Server<C, R, S>> change) {
    Server<C, R, S> server = servers.find(id);
    if (server == null) {
      return false;
    }
    change.accept(server);
    servers.restart(server);
    return true;
  }

  private boolean join(NodeId id) {
    if (servers.find(id) != null) {
      return false;
    }
    servers.add(id, new StartMode.Join());
    return true;
  }
}
