// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.rollout;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.Health;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.StateMachine;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.NodeAddress;
import java.io.BufferedReader;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** An account that adds 2.5 % to each deposit. Release 2 rounds that up instead of down. */
final class InterestServer implements StateMachine<Long, Long> {
  private final int release;

  /** The file of a state on disk, or null. */
  private final Path file;

  private long balance;
  private long index;

  private InterestServer(int release, Path file) throws IOException {
    this.release = release;
    this.file = file;
    if (file != null && Files.exists(file)) {
      String[] stored = Files.readString(file).split(" ", -1);
      index = Long.parseLong(stored[0]);
      balance = Long.parseLong(stored[1]);
    }
  }

  @Override
  public Long apply(Entry<Long> entry) {
    balance += entry.command() + (entry.command() + (release == 1 ? 0 : 39)) / 40;
    index = entry.index();
    if (file != null) {
      try {
        Files.writeString(file, index + " " + balance);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return balance;
  }

  @Override
  public int version() {
    return release;
  }

  @Override
  public long digest() {
    return balance + 1;
  }

  @Override
  public long lastApplied() {
    return file == null ? NOT_DURABLE : index;
  }

  @Override
  public Capture snapshot() {
    long copy = balance;
    return out -> new DataOutputStream(out).writeLong(copy);
  }

  @Override
  public void restore(InputStream in) throws IOException {
    balance = new DataInputStream(in).readLong();
  }

  /** Takes the id, the directory, the seeds, the release, and whether the state is on disk. */
  public static void main(String[] args) throws IOException {
    NodeId self = NodeId.of(args[0]);
    Map<NodeId, String> seeds = NodeAddress.parseSeeds(args[2]);
    InterestServer account = new InterestServer(
        Integer.parseInt(args[3]),
        Boolean.parseBoolean(args[4]) ? Path.of(args[1] + ".txt") : null);
    try (RaftNode<Long, Long> node = RaftNode.builder(account, Codec.int64())
        .transport(NettyTransport.builder("bank", self).listen(seeds.get(self)).build())
        .dataDirectory(Path.of(args[1]))
        .config(RaftConfig.builder().requestTimeout(Duration.ofMinutes(1)).build())
        .seeds(seeds)
        .start()) {
      BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
      for (String line = input.readLine(); line != null; line = input.readLine()) {
        String[] words = line.split(" ", -1);
        Object answer =
            account.answer(node, words).handle((ok, e) -> e == null ? ok : e).join();
        System.out.println(words[0] + " " + answer);
      }
    }
  }

  private CompletableFuture<?> answer(RaftNode<Long, Long> node, String[] words) {
    return switch (words[1]) {
      case "deposit" -> node.propose(Long.parseLong(words[2])).thenApply(done -> done.result());
      case "balance" -> node.read(() -> balance);
      case "snapshot" -> node.read(() -> 0).thenCompose(zero -> node.snapshot());
      default -> CompletableFuture.completedFuture(describe(node.health()));
    };
  }

  private static String describe(Health health) {
    return health.ready() ? "ready" : health.waitsFor() + " " + health.findings();
  }
}
