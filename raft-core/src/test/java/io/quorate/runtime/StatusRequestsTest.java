// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Entry;
import io.quorate.RaftNode;
import io.quorate.client.ClientRequest;
import io.quorate.client.ClientResponse;
import io.quorate.client.StatusFormat;
import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Requests of remote clients for the status, which wait in one queue with their commands. */
class StatusRequestsTest {
  private final SteppedServer server = new SteppedServer(1 << 20);
  private final RaftNode<String, String> node = server.lead(1, Entry::command);

  StatusRequestsTest() throws IOException {}

  private List<Bytes> ask() {
    return server.transport.request(
        new ClientRequest(new GroupId(1), 1_000, new ClientRequest.Status()).toBytes());
  }

  private long reportedIndex() {
    List<Bytes> answers = ask();
    server.workers.runAll();
    return StatusFormat.read(ClientResponse.fromBytes(answers.get(0)).content())
        .status()
        .lastIndex();
  }

  @Test
  @DisplayName("requests that wait together cost one check of the health")
  void oneCheck() {
    int before = server.transport.checks;
    List<List<Bytes>> answers = Stream.generate(this::ask).limit(100).toList();
    server.workers.runAll();

    assertThat(answers).allSatisfy(each -> assertThat(each).hasSize(1));
    assertThat(server.transport.checks - before).isEqualTo(1);
  }

  @Test
  @DisplayName("a later request gets a new report")
  void newReport() {
    long before = reportedIndex();
    var _ = node.propose("x");
    server.workers.runAll();

    assertThat(reportedIndex()).isEqualTo(before + 1);
  }
}
