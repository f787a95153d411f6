// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.load;

import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.model.LogEntry;
import io.quorate.model.RecoveredLog;
import io.quorate.spi.LogStorage;
import io.quorate.spi.LogWrite;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A log whose reads take time.
 *
 * @param delay spends the time of one read
 */
record SlowReads(LogStorage log, Runnable delay) implements LogStorage {
  @Override
  public List<LogEntry> entries(GroupId group, long from, long through, long maxBytes)
      throws IOException {
    delay.run();
    return log.entries(group, from, through, maxBytes);
  }

  @Override
  public Optional<RecoveredLog> recover(GroupId group) throws IOException {
    return log.recover(group);
  }

  @Override
  public Set<GroupId> groups() {
    return log.groups();
  }

  @Override
  public void remove(GroupId group) throws IOException {
    log.remove(group);
  }

  @Override
  public void write(List<LogWrite> batch) throws IOException {
    log.write(batch);
  }

  @Override
  public Bytes facts(GroupId group) throws IOException {
    return log.facts(group);
  }

  @Override
  public void writeWithFacts(List<LogWrite> batch, Map<GroupId, Bytes> facts) throws IOException {
    log.writeWithFacts(batch, facts);
  }

  @Override
  public void close() throws IOException {
    log.close();
  }
}
