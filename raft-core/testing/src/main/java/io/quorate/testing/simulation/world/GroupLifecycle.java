// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.world;

import io.quorate.StateMachine;
import io.quorate.model.GroupId;
import io.quorate.testing.invariant.InvariantViolation;
import io.quorate.testing.invariant.Property;
import io.quorate.testing.simulation.plan.Settings;
import java.io.IOException;
import java.util.List;
import java.util.function.Function;

/** Creates and deletes further groups on the running servers, as an application does. */
public final class GroupLifecycle<C, R, S extends StateMachine<C, R>> {
  private final Settings settings;
  private final SimulatedServers<C, R, S> servers;
  private final List<Group<C, R, S>> groups;
  private final Function<GroupId, Group<C, R, S>> factory;

  /**
   * Creates the lifecycle of a run's groups.
   *
   * @param groups all groups by their numbers, including the deleted ones
   * @param factory returns a further group without replicas
   */
  GroupLifecycle(
      Settings settings,
      SimulatedServers<C, R, S> servers,
      List<Group<C, R, S>> groups,
      Function<GroupId, Group<C, R, S>> factory) {
    this.settings = settings;
    this.servers = servers;
    this.groups = groups;
    this.factory = factory;
  }

  /**
   * Creates a group. Servers that do not serve start it after their restart. Returns false if the
   * servers are only there for one node, or if a damaged disk would be one of the group's first.
   */
  public boolean create() {
    if (settings.groups() == 0 || servers.all().stream().anyMatch(Server::isDiskLost)) {
      return false;
    }
    Group<C, R, S> group = factory.apply(new GroupId(groups.size()));
    groups.add(group);
    for (Server<C, R, S> server : servers.all()) {
      ServerProcess process = server.process();
      if (process != null && server.serves() && group.isOn(server.id())) {
        group.check(() -> start(group, server, process));
      }
    }
    return true;
  }

  private void start(Group<C, R, S> group, Server<C, R, S> server, ServerProcess process) {
    try {
      group.start(server, process);
    } catch (IOException e) {
      if (process.workers().areAlive() && !server.mayStop()) {
        throw new InvariantViolation(
            Property.NO_UNEXPECTED_STOP, server.id() + " cannot start a new group: " + e);
      } else if (process.workers().areAlive()) {
        servers.crash(server, 1);
      }
    }
  }

  /**
   * Deletes a group on all servers. For every second group, the servers follow each other slowly,
   * so that the last ones still send messages to the first. Returns false if there is no such
   * group.
   */
  public boolean delete(int number) {
    if (number < 1 || number >= groups.size() || groups.get(number).isDeleted()) {
      return false;
    }
    Group<C, R, S> group = groups.get(number);
    group.markDeleted();
    long pause = (settings.seed() + number) % 2 == 0 ? 0 : settings.electionNanos() / 2;
    long delay = 0;
    for (Server<C, R, S> server : servers.all()) {
      servers.removals().deleteAfter(delay, group, server);
      delay += pause;
    }
    return true;
  }
}
