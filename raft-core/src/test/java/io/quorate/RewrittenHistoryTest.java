// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.fixtures.Await;
import io.quorate.memory.MemoryNetwork;
import io.quorate.model.NodeId;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A single server on real threads and files, which no other server can contradict. */
@Tag("slow")
class RewrittenHistoryTest {
  private static final NodeId SELF = NodeId.of("n1");

  @TempDir
  Path directory;

  private RaftConfig config = RaftConfig.DEFAULT;

  private static final class Account implements StateMachine<Long, Long> {
    private final long fee;
    private long balance;
    private volatile long digestMillis;

    Account(long fee) {
      this.fee = fee;
    }

    @Override
    public Long apply(Entry<Long> entry) {
      return balance += entry.command() - fee;
    }

    @Override
    public long digest() {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(digestMillis));
      return balance + 1;
    }

    @Override
    public int version() {
      return fee == 0 ? 1 : 2;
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
  }

  private RaftNode<Long, Long> start(Account account) throws IOException {
    return RaftNode.builder(account, Codec.int64())
        .transport(new MemoryNetwork().transport(SELF))
        .dataDirectory(directory)
        .config(config)
        .seeds(Map.of(SELF, "n1"))
        .start();
  }

  private long balanceAfterStart(long fee) throws IOException {
    Account account = new Account(fee);
    try (RaftNode<Long, Long> node = start(account)) {
      return node.read(() -> account.balance).join();
    }
  }

  private void depositAndClose() throws IOException {
    try (RaftNode<Long, Long> node = start(new Account(0))) {
      node.propose(1000L).join();
    }
  }

  @Test
  @DisplayName("even the last command before close() is checked")
  void lastCommand() throws IOException {
    depositAndClose();

    assertThatThrownBy(() -> balanceAfterStart(10))
        .hasCauseInstanceOf(NodeStoppedException.class)
        .hasMessageContaining("differently");
    assertThat(balanceAfterStart(0)).isEqualTo(1000);
  }

  @Test
  @DisplayName("the message names identity hashes, which differ although the code is unchanged")
  void identityHash() throws IOException {
    depositAndClose();

    assertThatThrownBy(() -> balanceAfterStart(10))
        .hasMessageContainingAll("identity hash", "enum's name()", "and raise digestVersion");
  }

  @Test
  @DisplayName("a single server raises no version and takes no snapshot before the last comparison")
  void wayBackStaysOpen() throws IOException {
    try (RaftNode<Long, Long> node = start(new Account(0))) {
      node.propose(0L).join();
      node.propose(1000L).join();
    }
    Account faulty = new Account(10);
    SnapshotPolicy often =
        SnapshotPolicy.builder().everyEntries(1).trailingEntries(0).build();
    config = RaftConfig.builder().automaticVersion(true).snapshots(often).build();
    try (RaftNode<Long, Long> node = start(faulty)) {
      Await.until(node, () -> node.status().stopReason() != null);
      assertThat(node.status().snapshotIndex()).isZero();
      assertThat(node.status().configuration().version()).isEqualTo(1);
    }

    assertThat(balanceAfterStart(0)).isEqualTo(1000);
  }

  @Test
  @DisplayName("close() waits for a slow digest")
  void slowDigest() throws IOException {
    Account account = new Account(0);
    try (RaftNode<Long, Long> node = start(account)) {
      node.propose(1000L).join();
      account.digestMillis = 200;
    }

    assertThatThrownBy(() -> balanceAfterStart(10)).hasMessageContaining("differently");
  }

  @Test
  @DisplayName("a replay that differs names the JDK, unless that is known to be the same")
  @Tag("thorough")
  void changeOfJdk() throws IOException {
    depositAndClose();
    assertThatThrownBy(() -> balanceAfterStart(10))
        .hasMessageContaining("differently")
        .hasMessageNotContaining("JDK");

    int now = Runtime.version().feature();
    Path file = directory.resolve("snapshots").resolve("g0.digests");
    ByteBuffer stored = ByteBuffer.wrap(Files.readAllBytes(file));
    writeDigests(file, stored.putInt(20, 21));
    assertThatThrownBy(() -> balanceAfterStart(10))
        .hasMessageContaining("The JDK has changed from 21 to " + now + ", which can be the cause");

    ByteBuffer withoutJdk = ByteBuffer.allocate(stored.limit() - 32)
        .put(stored.slice(0, 16))
        .put(stored.slice(48, stored.limit() - 48));
    writeDigests(file, withoutJdk);
    assertThatThrownBy(() -> balanceAfterStart(10))
        .hasMessageContaining("If the server ran on another JDK than " + now);
    assertThat(balanceAfterStart(0)).isEqualTo(1000);
  }

  /** Stores changed digests with a correct checksum. */
  @SuppressWarnings("ByteBufferBackingArray") // The callers wrap a whole array.
  private static void writeDigests(Path file, ByteBuffer content) throws IOException {
    int end = content.limit() - Integer.BYTES;
    CRC32C crc = new CRC32C();
    crc.update(content.array(), 0, end);
    Files.write(file, content.putInt(end, (int) crc.getValue()).array());
  }

  @Test
  @DisplayName("a damaged or unreadable file of digests prevents no start")
  void unreadable() throws IOException {
    depositAndClose();
    Path file = directory.resolve("snapshots").resolve("g0.digests");

    Files.write(file, new byte[(int) Files.size(file)]);
    assertThat(balanceAfterStart(0)).isEqualTo(1000);

    Files.deleteIfExists(file);
    Files.createDirectory(file);
    assertThat(balanceAfterStart(0)).isEqualTo(1000);
  }
}
