// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.misbehaviour;

import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.spi.SnapshotSink;
import io.quorate.spi.SnapshotStore;
import io.quorate.spi.StoredSnapshot;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A snapshot store whose methods can misbehave. */
final class MisbehavingSnapshotStore implements SnapshotStore {
  private final SnapshotStore store;
  private final MisbehaviourTrigger trigger;

  MisbehavingSnapshotStore(SnapshotStore store, MisbehaviourTrigger trigger) {
    this.store = store;
    this.trigger = trigger;
  }

  @Override
  public List<StoredSnapshot> list(GroupId group) throws IOException {
    trigger.pass(UserCode.STORE_LIST);
    return store.list(group);
  }

  @Override
  public SnapshotSink create(GroupId group, SnapshotMetadata metadata) throws IOException {
    trigger.pass(UserCode.STORE_CREATE);
    return new Sink(store.create(group, metadata));
  }

  @Override
  public SnapshotSink receive(GroupId group, StoredSnapshot snapshot) throws IOException {
    trigger.pass(UserCode.STORE_RECEIVE);
    return store.receive(group, snapshot);
  }

  @Override
  public InputStream open(GroupId group, StoredSnapshot snapshot) throws IOException {
    return store.open(group, snapshot);
  }

  @Override
  public byte[] read(GroupId group, StoredSnapshot snapshot, long offset, int length)
      throws IOException {
    trigger.pass(UserCode.STORE_READ);
    return store.read(group, snapshot, offset, length);
  }

  @Override
  public void delete(GroupId group, StoredSnapshot snapshot) throws IOException {
    store.delete(group, snapshot);
  }

  @Override
  public Bytes digests(GroupId group) throws IOException {
    return store.digests(group);
  }

  @Override
  public void storeDigests(GroupId group, Bytes digests) throws IOException {
    store.storeDigests(group, digests);
  }

  @Override
  public void beginRemoval(GroupId group) throws IOException {
    store.beginRemoval(group);
  }

  @Override
  public void remove(GroupId group) throws IOException {
    store.remove(group);
  }

  @Override
  public void resumeRemovals(Set<GroupId> logs) throws IOException {
    store.resumeRemovals(logs);
  }

  @Override
  public Optional<String> fileOf(GroupId group, StoredSnapshot snapshot) {
    return store.fileOf(group, snapshot);
  }

  @Override
  public Optional<String> missingFile() {
    return store.missingFile();
  }

  @Override
  public long usableBytes() throws IOException {
    return store.usableBytes();
  }

  @Override
  public void close() throws IOException {
    store.close();
    trigger.pass(UserCode.CLOSE_STORE);
  }

  private final class Sink extends SnapshotSink {
    private final SnapshotSink sink;

    Sink(SnapshotSink sink) {
      this.sink = sink;
    }

    @Override
    public void write(int b) throws IOException {
      trigger.pass(UserCode.STORE_WRITE);
      sink.write(b);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      trigger.pass(UserCode.STORE_WRITE);
      sink.write(bytes, offset, length);
    }

    @Override
    public long position() {
      return sink.position();
    }

    @Override
    public StoredSnapshot publish() throws IOException {
      trigger.pass(UserCode.STORE_PUBLISH);
      return sink.publish();
    }

    @Override
    public void discard() throws IOException {
      sink.discard();
    }

    @Override
    public void close() throws IOException {
      sink.close();
    }
  }
}
