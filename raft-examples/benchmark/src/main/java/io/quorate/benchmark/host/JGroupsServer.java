// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.host;

import java.io.ByteArrayInputStream;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import org.jgroups.JChannel;
import org.jgroups.raft.RaftHandle;
import org.jgroups.raft.StateMachine;

/**
 * A server of jgroups-raft with the protocol stack that it ships, but over TCP. It syncs its log,
 * which it does not by default. It would also take a snapshot after each MB, which slows it down.
 */
final class JGroupsServer implements Target {
  @SuppressWarnings("InlineFormatString") // It would hide the constructor.
  private static final String STACK = """
      <config xmlns="urn:org:jgroups">
        <TCP bind_addr="127.0.0.1" bind_port="%d" port_range="0" recv_buf_size="5M"
            send_buf_size="5M" diag.enabled="false" bundler.max_size="64K"
            thread_pool.min_threads="2" thread_pool.max_threads="100"
            thread_pool.keep_alive_time="5000" tcp_nodelay="true"
            external_addr="127.0.0.1" external_port="%d"/>
        <TCPPING initial_hosts="%s" port_range="0"/>
        <MERGE3 max_interval="30000" min_interval="10000"/>
        <FD_SOCK bind_addr="127.0.0.1" start_port="%d" external_port="%<d"/>
        %s
        <pbcast.NAKACK2 xmit_interval="500" xmit_table_num_rows="100"
            xmit_table_msgs_per_row="2000" xmit_table_max_compaction_time="30000"
            use_mcast_xmit="false" discard_delivered_msgs="true"/>
        <UNICAST3 xmit_interval="500" xmit_table_num_rows="100" xmit_table_msgs_per_row="2000"
            xmit_table_max_compaction_time="60000" conn_expiry_timeout="0"/>
        <pbcast.STABLE desired_avg_gossip="50000" max_bytes="4M"/>
        <raft.NO_DUPES/>
        <pbcast.GMS print_local_addr="false" join_timeout="2000"/>
        <UFC max_credits="2M" min_threshold="0.4"/>
        <MFC max_credits="2M" min_threshold="0.4"/>
        <FRAG4 frag_size="60K"/>
        <raft.ELECTION/>
        <raft.RAFT members="%s" raft_id="%s" log_dir="%s" max_log_size="%d"
            log_use_fsync="true"/>
        <raft.REDIRECT/>
      </config>
      """;

  private static final String USUAL_DETECTION =
      "<FD_ALL3/><VERIFY_SUSPECT timeout=\"1500\" bind_addr=\"127.0.0.1\"/>";

  /** An election follows a new view. VERIFY_SUSPECT would add its time to the timeout. */
  private static final String FAST_DETECTION = "<FD_ALL3 timeout=\"" + Scenario.ELECTION_MILLIS
      + "\" interval=\"" + Scenario.ELECTION_MILLIS / 10 + "\"/>";

  private static final long TRANSFER_BYTES = 70;

  private final PeerState state;
  private final RaftHandle handle;

  JGroupsServer(HostSettings settings, int number) throws Exception {
    state = PeerState.of(settings.scenario());
    String hosts = String.join(
        ",",
        HostSettings.forAllServers(
            server -> HostSettings.LOOPBACK + "[" + settings.advertisedPort(server) + "]"));
    String stack = String.format(
        Locale.ROOT,
        STACK,
        settings.port(number),
        settings.advertisedPort(number),
        hosts,
        settings.thirdPort(number),
        settings.scenario() == Scenario.FAILOVER ? FAST_DETECTION : USUAL_DETECTION,
        String.join(",", HostSettings.forAllServers(HostSettings::name)),
        HostSettings.name(number),
        Files.createDirectories(settings.directory(number)),
        settings.scenario().hasLedger()
            ? PeerState.COMMANDS_OF_SNAPSHOT * TRANSFER_BYTES
            : 1_000_000_000_000L);
    JChannel channel = new JChannel(
            new ByteArrayInputStream(stack.getBytes(StandardCharsets.UTF_8)))
        .name(HostSettings.name(number));
    handle = new RaftHandle(channel, new Machine(state));

    channel.connect(HostSettings.CLUSTER);
  }

  @Override
  public boolean isReady() {
    return handle.leader() != null && handle.channel().getView().size() == Scenario.SERVERS;
  }

  @Override
  public boolean takesLoad() {
    return handle.isLeader();
  }

  @Override
  public CompletableFuture<?> send(byte[] offered) {
    byte[] command = state.newCommand(offered);
    try {

      return handle.setAsync(command, 0, command.length).thenApply(state::decode);
    } catch (Exception e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  @Override
  public CompletableFuture<?> read() {
    byte[] query = state.newQuery();
    try {
      return handle.getAsync(query, 0, query.length).thenApply(state::decode);
    } catch (Exception e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  @Override
  public long applied() {
    return state.count();
  }

  private record Machine(PeerState state) implements StateMachine {
    @Override
    public byte[] apply(byte[] data, int offset, int length, boolean serializeResponse) {
      return state.apply(data, offset, length, serializeResponse);
    }

    @Override
    public void readContentFrom(DataInput in) throws IOException {
      byte[] snapshot = new byte[in.readInt()];
      in.readFully(snapshot);
      state.restore(snapshot);
    }

    @Override
    public void writeContentTo(DataOutput out) throws IOException {
      byte[] snapshot = state.snapshot();
      out.writeInt(snapshot.length);
      out.write(snapshot);
    }
  }
}
