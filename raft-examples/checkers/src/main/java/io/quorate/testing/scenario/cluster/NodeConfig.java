// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.cluster;

import io.quorate.core.api.CoreOptions;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Options of one node. All times are in nanoseconds. */
public final class NodeConfig {
  private static final long MILLISECOND = 1_000_000;

  /** Minimum election timeout. The default is 1000 ms. */
  public long election = 1000 * MILLISECOND;

  /** Fixed election timeout. The default is null: the node draws random timeouts. */
  public @Nullable Long timeout;

  public long heartbeat = 100 * MILLISECOND;
  public long seed = 1;
  public boolean preVote = true;
  public boolean checkQuorum = true;
  public boolean stickiness = true;
  public boolean turns;
  public boolean quiescence;

  /** The node has the remaining defaults of a real server, and changes the members like one. */
  public boolean production;

  /** The leader leaves a joint configuration automatically. The default is true. */
  public boolean autoLeave = true;

  /** Reads may rely on a lease of 90 % of the minimum election timeout. The default is false. */
  public boolean lease;

  /** Priority of the node in configurations. The default is 0. */
  public int priority;

  /** Member from which the node copies committed entries while it has no vote, or null. */
  public @Nullable NodeId copyFrom;

  /** The node stores the log and votes, but has no state machine. The default is false. */
  public boolean witness;

  /** Longest wait after a restart. The default is 0, or six election timeouts in production. */
  public @Nullable Long restartWait;

  public int maxInflight = 64;
  public int maxBatch = 64;

  /** Returns the options for the core. */
  CoreOptions coreOptions() {
    return CoreOptions.defaults(election, heartbeat).with(options -> {
      options.preVote = preVote;
      options.checkQuorum = checkQuorum;
      options.stickiness = stickiness;
      options.maxInflightAppends = maxInflight;
      options.maxBatchEntries = maxBatch;
      options.leaseShare = lease ? 0.9 : 0;
      options.electsByTurns = turns || production;
      options.quiescence = quiescence;
      if (production) {
        options.requestTimeout = 10_000 * MILLISECOND;
        options.commitDelay = 5 * MILLISECOND;
        options.thriftWindow = 32;
      } else {
        // A late or held write changes the order of events, but no timeout.
        options.maxWriteStall = Long.MAX_VALUE / 4;
        options.waitsForSlowVotes = false;
      }
      options.restartWait = restartWait();
      options.relayFrom = copyFrom;
      options.witness = witness;
    });
  }

  /** Returns for how long the node stays unconfirmed after a start. */
  public long restartWait() {
    return restartWait != null ? restartWait : production ? 6 * election : 0;
  }

  /** Returns the configuration with this node's choice of {@link #autoLeave}. */
  public ClusterConfiguration withAutoLeave(ClusterConfiguration configuration) {
    return new ClusterConfiguration(
        configuration.voters(),
        configuration.outgoingVoters(),
        configuration.learners(),
        configuration.nextLearners(),
        autoLeave,
        configuration.details(),
        configuration.cluster(),
        configuration.version());
  }

  /** Returns the source of random numbers for election timeouts. */
  RandomGenerator random(int ordinal) {
    if (timeout != null) {
      return new FixedDraw(timeout - election);
    }
    return new SplittableRandom(seed * 1_000_003 + ordinal);
  }

  /** Always draws the same number, which the core adds to the minimum election timeout. */
  private record FixedDraw(long value) implements RandomGenerator {
    @Override
    public long nextLong() {
      return value;
    }

    @Override
    public long nextLong(long bound) {
      return value;
    }
  }
}
