// SPDX-License-Identifier: Apache-2.0
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.micrometer.core.instrument.MeterRegistry;
import io.quorate.*;
import io.quorate.json.*;
import io.quorate.json.JsonCodec;
import io.quorate.json.JsonSharing;
import io.quorate.json.JsonStateMachine;
import io.quorate.json.OmitIfUnused;
import io.quorate.message.*;
import io.quorate.micrometer.*;
import io.quorate.model.*;
import io.quorate.rehearsal.*;
import io.quorate.spi.*;
import io.quorate.spring.*;
import io.quorate.sqlite.*;
import io.quorate.structures.*;
import io.quorate.testing.*;
import io.quorate.testing.contract.*;
import io.quorate.testing.history.*;
import io.quorate.transport.netty.*;
import java.io.*;
import java.nio.file.*;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.*;
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.locks.Lock;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.rocksdb.Checkpoint;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatchWithIndex;
import org.rocksdb.WriteOptions;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * The variables and the application's classes that the examples in the Javadoc assume. Each example
 * gets the imports above, and becomes a subclass of this class. An example of the type X extends
 * ForX instead, if that class exists. Nothing here runs.
 */
abstract class ExampleContext {
  static Codec<Boolean> FLAG;
  static Query<Void, Long> VALUE;

  NodeId self, n2, n4;
  String address, id;
  Map<NodeId, String> servers, addresses;
  Path directory;
  Transport transport;
  RaftServer server;
  RaftNode<Command, Long> node;
  RaftClient<Long, Long> client;
  Structures structures;
  ReplicatedMap<String> map;
  Versioned<String> seen;
  Counter counter;
  Codec<Long> codec;
  ObjectMapper mapper;
  MeterRegistry registry;
  Job job;

  static class Counter implements StateMachine<Long, Long> {
    public native Long apply(Entry<Long> entry);
    native long value();
  }

  static class Command {
    static native Command parseFrom(byte[] bytes) throws IOException;
    native byte[] toByteArray();
  }

  interface Job {
    String id();
    void cancel();
  }
}

abstract class ForRaftNode extends ExampleContext {
  String cursor;
  Jobs jobs;
  SearchIndex searchIndex;

  interface Jobs {
    Optional<String> resultOf(String id);
  }

  interface SearchIndex {
    void update(Entry<Command> entry);
  }

  record MailSender(Leadership<Command, Long> leadership) implements AutoCloseable {
    public void close() {}
  }
}

abstract class ForRaftServer extends ExampleContext {
  Codec<Put> puts;

  record Put() {}

  static class KeyValues implements StateMachine<Put, String> {
    public native String apply(Entry<Put> entry);
  }
}

abstract class ForStateDirectory extends ExampleContext implements DurableStateMachine<Long, Long> {
  StateDirectory files;
  RocksDB db;

  abstract RocksDB openRocksDb(Path directory) throws IOException;
}

abstract class ForDurableStateMachine implements DurableStateMachine<Long, Long> {
  static byte[] POSITION;

  RocksDB db;
  WriteBatchWithIndex batch;
  WriteOptions writing;
}

abstract class ForOverloadedException {
  Throwable failure;
  Duration backoff;

  abstract void retryIn(Duration delay);
}

abstract class ForTimedStateMachine implements TimedStateMachine<Long, Long> {
  TreeSet<Expiry> expiries;
  Set<String> seats;

  record Expiry(Instant time, String seat) {}
}

abstract class ForWatchKeys extends ExampleContext implements StateMachine<ExampleContext.Job, Void> {
  Map<String, Job> done;
}

abstract class ForMessageCodec {
  Message message;
  Transport.Receiver receiver;
  byte[] received;

  abstract Channel channelTo(NodeId peer);

  interface Channel {
    void send(byte[] bytes);
  }
}

abstract class ForFencedLock extends ExampleContext {
  FencedLock lock;
  Storage storage;
  byte[] data;

  interface Storage {
    void write(byte[] data, long fence);
  }
}

abstract class ForLeaderElection extends ExampleContext {
  static class BillingJob {
    static native BillingJob start(long fence);
    native void stop();
  }
}

abstract class ForLeasedLock extends ExampleContext {
  abstract CompletableFuture<Void> send(long fence);
}

abstract class ForJsonStateMachine extends JsonStateMachine<String, Long, Long> {
  ForJsonStateMachine() {
    super("");
  }
}

abstract class ForTypedStateMachine extends ExampleContext {
  Path data;
  Map<NodeId, String> seeds;

  static class Ledger {
    static TypedService<Ledger> SERVICE;
  }
}

abstract class ForTypedTests extends ForTypedStateMachine {}

abstract class ForBlockingCaller extends ForTypedStateMachine {
  TypedStateMachine<Ledger> machine;
  RaftNode<TypedCommand<Ledger, ?>, Bytes> node;
  TypedCommand<Ledger, Long> transfer;
}

abstract class ForRaftException extends ForBlockingCaller {
  BlockingCaller<Ledger> bank;
}

abstract class ForLogStorageContract {
  static class MyLogStorage {
    static native LogStorage open(Path directory) throws IOException;
  }
}

abstract class ForTransportContract {
  static class MyFixture implements TransportContract.Fixture {
    public native Transport transport(NodeId self);
  }
}

class MyWorkload implements DurableWorkload<Long, Long, DurableStateMachine<Long, Long>> {
  public native DurableStateMachine<Long, Long> open(Path directory);
  public native Codec<Long> codec();
  public native Long command(java.util.random.RandomGenerator random, long number);
  public native Object digest(DurableStateMachine<Long, Long> stateMachine);
}
