// SPDX-License-Identifier: Apache-2.0
package io.quorate.session;

import io.quorate.model.Bytes;
import io.quorate.session.SessionDecision.Duplicate;
import io.quorate.session.SessionDecision.Reason;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A simple model of the sessions. It forgets nothing, and only marks sessions as closed. */
final class SessionModel {
  private static final class Client {
    final SessionId id;
    final SessionLimits limits;
    long lastUsed;
    long lowest = 1;
    boolean open = true;
    final Map<Long, Duplicate> responses = new TreeMap<>();

    Client(SessionId id, SessionLimits limits) {
      this.id = id;
      this.limits = limits;
      lastUsed = id.index();
    }

    List<Long> remembered() {
      return responses.keySet().stream().filter(sequence -> sequence >= lowest).toList();
    }

    /** Returns the number of runs after this number was added. */
    long runsWith(long sequence) {
      Set<Long> numbers = new TreeSet<>(remembered());
      numbers.add(sequence);
      return numbers.stream().filter(number -> !numbers.contains(number - 1)).count();
    }

    long runs() {
      return remembered().isEmpty() ? 0 : runsWith(remembered().get(0));
    }

    int keptBytes() {
      int sum = 0;
      for (long sequence : remembered()) {
        Bytes response = responses.get(sequence).response();
        sum += response == null ? 0 : 112 + response.size();
      }
      return sum;
    }
  }

  private final List<Client> clients = new ArrayList<>();

  void open(SessionId id, SessionLimits limits) {
    clients.add(new Client(id, limits));
    while (openOnes(limits.ofServer()).size() > limits.sessions()) {
      Client leastRecentlyUsed = openOnes(limits.ofServer()).stream()
          .min(Comparator.comparingLong(client -> client.lastUsed))
          .orElseThrow();
      leastRecentlyUsed.open = false;
    }
  }

  private List<Client> openOnes() {
    return clients.stream().filter(client -> client.open).toList();
  }

  private List<Client> openOnes(boolean ofServer) {
    return openOnes().stream()
        .filter(client -> client.limits.ofServer() == ofServer)
        .toList();
  }

  private @Nullable Client find(SessionId id) {
    return openOnes().stream()
        .filter(client -> client.id.equals(id))
        .findFirst()
        .orElse(null);
  }

  /** Returns the ids of all sessions, including the closed ones. */
  List<SessionId> ids() {
    return clients.stream().map(client -> client.id).toList();
  }

  List<SessionId> openIds() {
    return openOnes().stream().map(client -> client.id).toList();
  }

  /** Decides about a command. Keeps the response if the command must be applied. */
  SessionDecision decide(long index, SessionCommand command, Bytes response) {
    Client client = find(command.session());
    if (client == null) {
      return new SessionDecision.Rejected(Reason.UNKNOWN_SESSION);
    }
    client.lastUsed = index;
    client.lowest = Math.max(client.lowest, command.lowestOutstanding());
    if (command.sequence() < client.lowest) {
      return new SessionDecision.Rejected(Reason.NOT_OUTSTANDING);
    }
    if (client.responses.containsKey(command.sequence())) {
      return client.responses.get(command.sequence());
    }
    // 48 bytes for the session itself, and 96 for each run.
    int maxBytes = client.limits.sessionBytes();
    long runs = client.runsWith(command.sequence());
    if (runs > client.runs() && runs > (maxBytes - maxBytes / 2 - 48) / 96) {
      client.open = false;
      return new SessionDecision.Rejected(Reason.SESSION_FULL);
    }
    boolean fits = client.keptBytes() + 112 + response.size() <= maxBytes / 2;
    client.responses.put(
        command.sequence(), fits ? new Duplicate(response, index) : new Duplicate(null, 0));
    return new SessionDecision.Apply();
  }
}
