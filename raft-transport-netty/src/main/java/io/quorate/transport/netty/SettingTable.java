// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty;

import io.quorate.RaftConfig;
import io.quorate.RaftServer;
import io.quorate.SnapshotPolicy;
import io.quorate.model.NodeId;
import io.quorate.model.internal.Parse;
import io.quorate.text.UserInput;
import io.quorate.transport.netty.properties.PathParser;
import io.quorate.transport.netty.properties.Setting;
import io.quorate.transport.netty.properties.Values;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * All settings. A builder gets them in the order of its list, whatever their order in a file is.
 */
final class SettingTable {
  /** The id and the cluster are arguments of the transport's builder, so they have no setters. */
  static final Setting<Void, NodeId> ID = new Setting<>("id", Parse::nodeId, (b, v) -> {});

  static final Setting<Void, String> CLUSTER = new Setting<>("cluster", text -> text, (b, v) -> {});

  static final Setting<RaftServer.Builder, Path> DATA_DIRECTORY =
      new Setting<>("dataDirectory", PathParser.DATA, RaftServer.Builder::dataDirectory);
  static final Setting<RaftServer.Builder, Map<NodeId, String>> SEEDS =
      new Setting<>("seeds", NodeAddress::parseSeeds, RaftServer.Builder::seeds);
  static final Setting<RaftServer.Builder, Long> MEMORY_BYTES =
      new Setting<>("memoryBytes", Parse::bytes, RaftServer.Builder::memoryBytes);
  static final Setting<RaftServer.Builder, Long> SNAPSHOT_RATE = new Setting<>(
      "maxSnapshotBytesPerSecond", Parse::bytes, RaftServer.Builder::maxSnapshotBytesPerSecond);
  static final Setting<RaftServer.Builder, Boolean> OPEN_ADMINISTRATION =
      new Setting<>("openAdministration", Values::truth, RaftServer.Builder::openAdministration);

  static final List<Setting<RaftServer.Builder, ?>> SERVER =
      List.of(DATA_DIRECTORY, SEEDS, MEMORY_BYTES, SNAPSHOT_RATE, OPEN_ADMINISTRATION);

  /** The election timeout comes first, because it also sets the heartbeat interval. */
  static final List<Setting<RaftConfig.Builder, ?>> CONFIG = List.of(
      config("electionTimeout", Parse::duration, RaftConfig.Builder::electionTimeout),
      config("heartbeatInterval", Parse::duration, RaftConfig.Builder::heartbeatInterval),
      config("requestTimeout", Parse::duration, RaftConfig.Builder::requestTimeout),
      config("retries", Values::truth, RaftConfig.Builder::retries),
      config("maxCommandBytes", Values::intBytes, RaftConfig.Builder::maxCommandBytes),
      config("maxPendingBytes", Parse::bytes, RaftConfig.Builder::maxPendingBytes),
      config("maxBatchBytes", Parse::bytes, RaftConfig.Builder::maxBatchBytes),
      config("maxInflightBytes", Parse::bytes, RaftConfig.Builder::maxInflightBytes),
      config("cacheBytes", Parse::bytes, RaftConfig.Builder::cacheBytes),
      config("maxWriteStall", Parse::duration, RaftConfig.Builder::maxWriteStall),
      config("maxApplyStall", Parse::duration, RaftConfig.Builder::maxApplyStall),
      config("restartWait", Values::durationOrForever, RaftConfig.Builder::restartWait),
      config("electionTimers", Values::truth, RaftConfig.Builder::electionTimers),
      config("leaseReads", Values::truth, RaftConfig.Builder::leaseReads),
      config("maxClockDrift", Values::fraction, RaftConfig.Builder::maxClockDrift),
      config("thriftyReplication", Values::truth, RaftConfig.Builder::thriftyReplication),
      config("automaticVersion", Values::truth, RaftConfig.Builder::automaticVersion),
      config("digestVersion", Values::intNumber, RaftConfig.Builder::digestVersion),
      config("copyFrom", Parse::nodeId, RaftConfig.Builder::copyFrom));

  static final List<Setting<SnapshotPolicy.Builder, ?>> SNAPSHOTS = List.of(
      snapshots("everyEntries", UserInput::number, SnapshotPolicy.Builder::everyEntries),
      snapshots("everyBytes", Parse::bytes, SnapshotPolicy.Builder::everyBytes),
      snapshots("every", Parse::duration, SnapshotPolicy.Builder::every),
      snapshots("adaptive", Values::truth, SnapshotPolicy.Builder::adaptive),
      snapshots("trailingEntries", UserInput::number, SnapshotPolicy.Builder::trailingEntries),
      snapshots("keep", Values::intNumber, SnapshotPolicy.Builder::keep),
      snapshots("chunkBytes", Values::intBytes, SnapshotPolicy.Builder::chunkBytes),
      snapshots("maxBytesPerSecond", Parse::bytes, SnapshotPolicy.Builder::maxBytesPerSecond),
      snapshots("joinBySnapshot", Values::truth, SnapshotPolicy.Builder::joinBySnapshot),
      snapshots("designated", Values::nodeIds, SnapshotPolicy.Builder::designated));

  /** It has no setter, because its default is {@code openAdministration}. */
  static final Setting<NettyTransportBuilder, Boolean> TRUSTED_NETWORK =
      transport("trustedNetwork", Values::truth, (b, v) -> {});

  static final List<Setting<NettyTransportBuilder, ?>> TRANSPORT = List.of(
      TRUSTED_NETWORK,
      transport("listen", NodeAddress::of, NettyTransportBuilder::listen),
      transport("advertise", text -> text, (builder, address) -> builder.advertise(address)),
      transport("clients", text -> text, NettyTransportBuilder::clients),
      transport("peers", NodeAddress::parseSeeds, (builder, peers) -> peers.forEach(builder::peer)),
      transport("maxConnections", Values::intNumber, NettyTransportBuilder::maxConnections),
      transport(
          "outgoingBytes",
          Values::watermarks,
          (builder, marks) -> builder.outgoingBytes(marks.get(0), marks.get(1))),
      transport("handshakeTimeout", Parse::duration, NettyTransportBuilder::handshakeTimeout),
      transport("deadAfter", Parse::duration, NettyTransportBuilder::deadAfter));

  private SettingTable() {}

  /** Returns the names of all settings. */
  static List<String> names() {
    return Stream.of(List.of(ID, CLUSTER), SERVER, CONFIG, SNAPSHOTS, TRANSPORT, TlsSettings.ALL)
        .<Setting<?, ?>>flatMap(List::stream)
        .map(Setting::name)
        .toList();
  }

  private static <V> Setting<RaftConfig.Builder, V> config(
      String name, Function<String, V> parser, BiConsumer<RaftConfig.Builder, V> setter) {
    return new Setting<>(name, parser, setter);
  }

  private static <V> Setting<SnapshotPolicy.Builder, V> snapshots(
      String name, Function<String, V> parser, BiConsumer<SnapshotPolicy.Builder, V> setter) {
    return new Setting<>("snapshots." + name, parser, setter);
  }

  private static <V> Setting<NettyTransportBuilder, V> transport(
      String name, Function<String, V> parser, BiConsumer<NettyTransportBuilder, V> setter) {
    return new Setting<>("transport." + name, parser, setter);
  }
}
