// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.fleet;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The instances that share one process, and a further client that follows all registrations. */
final class Instances {
  /** What the listeners of an instance have last been told. */
  private static final class View {
    volatile boolean isConnected;
    volatile String setting = "";
  }

  private final Registry registry;
  private final Registry.Client observer;
  private final List<View> views = new ArrayList<>();
  private final Set<String> present = ConcurrentHashMap.newKeySet();
  private final Set<String> removed = ConcurrentHashMap.newKeySet();

  Instances(Registry registry) {
    this.registry = registry;
    observer = registry.connect(isConnected -> {});
    observer.followInstances(present::add, name -> {
      present.remove(name);
      removed.add(name);
    });
  }

  /** Starts an instance, and returns the number of instances in this process. */
  int add(String name) {
    View view = new View();
    views.add(view);
    Registry.Client client = registry.connect(isConnected -> view.isConnected = isConnected);
    client.register(name);
    client.followSetting(value -> view.setting = value);
    return views.size();
  }

  boolean publish(String setting) throws Exception {
    return observer.publishSetting(setting);
  }

  /** Returns the number of instances that are disconnected or lack this setting. */
  long countStale(String setting) {
    return views.stream()
        .filter(view -> !view.isConnected || !view.setting.equals(setting))
        .count();
  }

  int countRegistered() {
    return present.size();
  }

  /** Returns the instances of all processes that were reported as removed since the last call. */
  List<String> takeRemoved() {
    List<String> taken = List.copyOf(removed);
    taken.forEach(removed::remove);
    return taken;
  }
}
