// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.feature;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.options.WatchOption;
import java.nio.charset.StandardCharsets;

/** The Java client of etcd. Its reads are linearizable, and all its locks share one lease. */
final class EtcdClient implements Coordination {
  private static final long LEASE_SECONDS = 86_400;
  private static final ByteSequence WATCHED = bytes("version");

  private final Client client;
  private final long lease;

  EtcdClient(String url) {
    client = Client.builder().endpoints(url).build();
    lease = client.getLeaseClient().grant(LEASE_SECONDS).join().getID();
  }

  private static ByteSequence bytes(Object text) {
    return ByteSequence.from(text.toString(), StandardCharsets.UTF_8);
  }

  private static long numberIn(KeyValue entry) {
    return Long.parseLong(entry.getValue().toString(StandardCharsets.UTF_8));
  }

  @Override
  public void lockAndUnlock(String name) {
    ByteSequence key = client.getLockClient().lock(bytes(name), lease).join().getKey();
    client.getLockClient().unlock(key).join();
  }

  @Override
  public void leadAndResign(String name) {
    var elections = client.getElectionClient();
    elections
        .resign(elections.campaign(bytes(name), lease, bytes("host")).join().getLeader())
        .join();
  }

  /** Reads the counter and writes it if it is unchanged, because etcd cannot add. */
  @Override
  public void increment(String name) {
    ByteSequence key = bytes(name);
    boolean isWritten = false;
    while (!isWritten) {
      var old = client.getKVClient().get(key).join().getKvs().stream().findFirst();
      long version = old.map(KeyValue::getVersion).orElse(0L);
      long next = old.map(EtcdClient::numberIn).orElse(0L) + 1;
      isWritten = client
          .getKVClient()
          .txn()
          .If(new Cmp(key, Cmp.Op.EQUAL, CmpTarget.version(version)))
          .Then(Op.put(key, bytes(next), PutOption.DEFAULT))
          .commit()
          .join()
          .isSucceeded();
    }
  }

  @Override
  public void put(String key, byte[] value) {
    client.getKVClient().put(bytes(key), ByteSequence.from(value)).join();
  }

  @Override
  public int get(String key) {
    return client
        .getKVClient()
        .get(bytes(key))
        .join()
        .getKvs()
        .get(0)
        .getValue()
        .size();
  }

  Fanout.Topic watch() {
    long revision = client.getKVClient().get(WATCHED).join().getHeader().getRevision();
    WatchOption later = WatchOption.builder().withRevision(revision + 1).build();
    return new Fanout.Topic(
        version -> client.getKVClient().put(WATCHED, bytes(version)).join(),
        seen -> client
            .getWatchClient()
            .watch(
                WATCHED,
                later,
                response -> response
                    .getEvents()
                    .forEach(event -> seen.accept(numberIn(event.getKeyValue())))));
  }
}
