// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import io.quorate.structures.RemoteStructures;
import io.quorate.structures.Structures;
import io.quorate.transport.netty.RaftClient;
import io.quorate.transport.netty.RaftProperties;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** The mode in which the application runs no server, and uses the structures of other servers. */
final class ClientMode {
  static final String SERVERS = "quorate.client.servers";

  private ClientMode() {}

  /** The condition of the beans of a client. */
  static final class On implements Condition {
    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
      return isOn(context.getEnvironment());
    }
  }

  /** The condition of the beans of a server. */
  static final class Off implements Condition {
    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
      return !isOn(context.getEnvironment());
    }
  }

  /** A placeholder without a value counts as an address, because the build of an image has none. */
  static boolean isOn(Environment environment) {
    return Binder.get(environment)
        .bind(SERVERS, Bindable.listOf(String.class))
        .orElseGet(List::of)
        .stream()
        .anyMatch(address -> !address.isBlank());
  }

  /** Returns the failure for beans that a condition has chosen for the other mode. */
  static SetupException mismatch() {
    return new SetupException(
        "The beans of Quorate were chosen with another value of " + SERVERS + ".",
        "Spell the property in this way. With AOT processing, set it both at build time and at run time, or at neither.");
  }

  /** Returns the structures of the servers, without waiting for a connection. */
  static Structures connect(
      StarterSettings settings, TemporaryDirectory temporary, Supplier<SslBundles> bundles)
      throws IOException {
    if (!settings.isClient()) {
      throw mismatch();
    }
    if (settings.isTrainingRun) { // The build of an image must not reach the real cluster.
      return Structures.start(
          Servers.forTraining(settings), QuorateAutoConfiguration.STRUCTURES_GROUP);
    }
    RaftProperties properties = settings.parse(
        settings.bundle.isPresent()
            ? follow(bundles.get(), settings.bundle.get(), temporary)
            : Map.of());
    String cluster = settings.cluster();
    Consumer<RaftClient.Builder<?, ?>> client =
        builder -> describe(builder, settings.servers, properties);
    return settings
        .lease
        .map(lease -> RemoteStructures.connect(cluster, lease, client))
        .orElseGet(() -> RemoteStructures.connect(cluster, client));
  }

  /** Refuses structures that each instance has for itself, because they would guard no job. */
  static void requireRemote(Structures structures) {
    if (isEmbedded(structures)) {
      throw SetupException.contradiction(
          SERVERS,
          "a Structures bean with a node of its own",
          "the instances must guard their jobs on those servers");
    }
  }

  private static boolean isEmbedded(Structures structures) {
    try {
      return structures.node() != null;
    } catch (IllegalStateException remote) {
      return false;
    }
  }

  private static Map<String, String> follow(
      SslBundles bundles, String name, TemporaryDirectory temporary) throws IOException {
    if (!temporary.tryToCreate()) {
      throw new SetupException(
          StarterSettings.BUNDLE + " needs a temporary file, but java.io.tmpdir cannot be written.",
          "Name the certificates with " + StarterSettings.TLS + " instead, which writes nothing.");
    }
    return BundleFile.follow(bundles, name, temporary);
  }

  private static void describe(
      RaftClient.Builder<?, ?> client, List<String> servers, RaftProperties properties) {
    try {
      client.servers(servers);
    } catch (IllegalArgumentException e) {
      throw new SetupException(
          SERVERS + ": " + e.getMessage(),
          "List the addresses without ids, such as alpha:7100,beta:7100.");
    }
    client
        .group(QuorateAutoConfiguration.STRUCTURES_GROUP)
        .timeout(properties.config().requestTimeout());
    properties.tls().ifPresent(client::tls);
  }
}
