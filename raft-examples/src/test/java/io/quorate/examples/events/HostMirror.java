// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.events;

import io.quorate.examples.events.Directory.Down;
import io.quorate.examples.events.Directory.Event;
import io.quorate.examples.events.Directory.Hosts;
import io.quorate.examples.events.Directory.Up;
import io.quorate.json.Caller;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;

final class HostMirror {
  volatile Set<String> hosts = Set.of();

  CompletableFuture<Void> follow(Caller<Directory> directory) {
    return directory.follow(new Hosts(), Event.class, this::replace, this::update);
  }

  private void replace(List<String> all) {
    hosts = new ConcurrentSkipListSet<>(all);
  }

  private void update(Event event) {
    if (event instanceof Up up) {
      hosts.add(up.host());
    } else if (event instanceof Down down) {
      hosts.remove(down.host());
    }
  }
}
