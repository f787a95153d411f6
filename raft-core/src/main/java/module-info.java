// SPDX-License-Identifier: Apache-2.0
import org.jspecify.annotations.NullMarked;

/** An embeddable Raft consensus library; start at {@code io.quorate.RaftNode}. */
@NullMarked
@SuppressWarnings("module") // The module io.quorate.testing is compiled after this one.
module io.quorate {
  requires static transitive org.jspecify;
  requires org.slf4j;
  requires jdk.jfr;
  requires static jdk.management;

  exports io.quorate;
  exports io.quorate.backup;
  exports io.quorate.log;
  exports io.quorate.memory;
  exports io.quorate.model;
  exports io.quorate.message;
  exports io.quorate.snapshot;
  exports io.quorate.spi;
  exports io.quorate.transport;

  // The test tools drive the algorithm and the runtime directly, and replace the disk of the log.
  // Nobody else may.
  exports io.quorate.core to
      io.quorate.testing;
  exports io.quorate.core.api to
      io.quorate.testing;
  exports io.quorate.core.quorum to
      io.quorate.testing;
  exports io.quorate.log.files to
      io.quorate.testing;
  exports io.quorate.runtime to
      io.quorate.testing;
  exports io.quorate.runtime.apply to
      io.quorate.rehearsal,
      io.quorate.testing;
  exports io.quorate.runtime.context to
      io.quorate.testing;
  exports io.quorate.runtime.durable to
      io.quorate.rehearsal;
  exports io.quorate.runtime.feature to
      io.quorate.rehearsal;
  exports io.quorate.runtime.hook to
      io.quorate.json,
      io.quorate.rehearsal,
      io.quorate.sqlite,
      io.quorate.testing;
  exports io.quorate.runtime.snapshot to
      quorate.cli,
      io.quorate.rehearsal;
  exports io.quorate.runtime.start to
      quorate.cli,
      io.quorate.testing;
  exports io.quorate.runtime.storage to
      io.quorate.testing;
  exports io.quorate.runtime.worker to
      io.quorate.json,
      io.quorate.rehearsal,
      io.quorate.sqlite,
      io.quorate.testing;
  // RaftClient numbers its commands, and sends requests. The structures mark their urgent commands.
  exports io.quorate.client to
      quorate.cli,
      io.quorate.structures,
      io.quorate.testing,
      io.quorate.transport.netty;
  exports io.quorate.session to
      quorate.cli,
      io.quorate.rehearsal,
      io.quorate.testing,
      io.quorate.transport.netty;
  exports io.quorate.wire to
      io.quorate.testing,
      io.quorate.transport.netty;
  exports io.quorate.concurrent to
      quorate.cli,
      io.quorate.json,
      io.quorate.rehearsal,
      io.quorate.sqlite,
      io.quorate.storage.rocksdb,
      io.quorate.structures,
      io.quorate.testing,
      io.quorate.transport.netty;
  exports io.quorate.text to
      quorate.cli,
      io.quorate.json,
      io.quorate.micrometer,
      io.quorate.rehearsal,
      io.quorate.spring,
      io.quorate.sqlite,
      io.quorate.storage.rocksdb,
      io.quorate.structures,
      io.quorate.testing,
      io.quorate.transport.netty;
  exports io.quorate.backup.output to
      quorate.cli,
      io.quorate.transport.netty;
  exports io.quorate.directory to
      quorate.cli;
  exports io.quorate.message.types to
      io.quorate.testing,
      io.quorate.transport.netty;
  exports io.quorate.model.internal to
      quorate.cli,
      io.quorate.json,
      io.quorate.rehearsal,
      io.quorate.spring,
      io.quorate.testing,
      io.quorate.transport.netty;
  exports io.quorate.spi.disk to
      quorate.cli,
      io.quorate.rehearsal,
      io.quorate.spring,
      io.quorate.storage.rocksdb,
      io.quorate.transport.netty;

  // The contract kits name the field in which a message or a stored value differs.
  opens io.quorate.message.types to
      io.quorate.testing;
  opens io.quorate.model to
      io.quorate.testing;
}
