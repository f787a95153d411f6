// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.server;

import io.quorate.client.ClientRequest;
import io.quorate.client.ClientRequest.Action;
import io.quorate.client.ClientRequest.Administer;
import io.quorate.client.ClientRequest.BeginBackup;
import io.quorate.client.ClientRequest.DecideCommand;
import io.quorate.client.ClientRequest.ForceConfiguration;
import io.quorate.client.ClientRequest.OfServer;
import io.quorate.client.ClientRequest.OfferFork;
import io.quorate.client.ClientRequest.ReadBackup;
import io.quorate.client.ClientRequest.SpreadLeaders;
import io.quorate.client.ClientRequest.TakeSnapshot;
import io.quorate.client.ClientResponse;
import io.quorate.client.ClientResponse.Outcome;
import io.quorate.client.RequestFlag;
import io.quorate.message.types.AdminRequest.ChangeMembers;
import io.quorate.message.types.AdminRequest.FinishUpgrade;
import io.quorate.message.types.AdminRequest.TransferLeadership;
import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.spi.ClientRole;
import io.quorate.text.LogLimit;
import io.quorate.text.Printable;
import io.quorate.text.SafeLogger;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Logs the requests of one connection that need the rights of an operator, each with its outcome.
 * Any client may ask for the status, so that leaves no line. Any thread may pass on an answer.
 */
final class OperatorLog {
  /** Users configure this logger by its name. */
  private static final SafeLogger LOG = SafeLogger.of(OperatorLog.class);

  private final NodeId self;
  private final ClientRole role;
  private final String caller;
  private final Lines lines;

  /**
   * The newest backup of each group that has its line, so that its parts need none. The value is
   * empty until the first part names the snapshot.
   */
  private final Map<GroupId, List<Object>> backups = new ConcurrentHashMap<>();

  /** The groups whose locks the caller has listed, which a tool may do every few seconds. */
  private final Set<GroupId> listed = ConcurrentHashMap.newKeySet();

  /** The log of a server. Separate limits keep an operator's retries from hiding refusals. */
  record Lines(
      Consumer<String> info, Consumer<String> warning, LogLimit refusals, LogLimit retries) {
    Lines() {
      this(
          line -> LOG.info("{}", line),
          line -> LOG.warn("{}", line),
          new LogLimit(),
          new LogLimit());
    }
  }

  /**
   * Creates the log of a connection.
   *
   * @param caller subject and address of the client
   */
  OperatorLog(NodeId self, ClientRole role, String caller, Lines lines) {
    this.self = self;
    this.role = role;
    this.caller = caller;
    this.lines = lines;
  }

  /** Returns the responder for a request. It queues the line before the client gets the answer. */
  Consumer<Bytes> track(Bytes bytes, Consumer<Bytes> responder) {
    ClientRequest request;
    try {
      if (ClientRequest.isCommandOrQuery(bytes)) {
        return responder;
      }
      request = ClientRequest.fromBytes(bytes);
    } catch (IllegalArgumentException _) {
      return responder; // The receiver cannot read it either, and refuses it.
    }
    Action action = request.action();
    if (!(action instanceof Administer
        || action instanceof OfServer
        || action instanceof ClientRequest.OfLocks
        || action instanceof DecideCommand
        || action instanceof SpreadLeaders)) {
      return responder;
    }
    return answer -> {
      try {
        log(request, ClientResponse.fromBytes(answer));
      } finally {
        responder.accept(answer);
      }
    };
  }

  private void log(ClientRequest request, ClientResponse response) {
    Outcome outcome = response.outcome();
    if (outcome == Outcome.DONE && !needsLine(request)) {
      return;
    }
    String line = self + ": " + caller + " asked to " + describe(request)
        + (request.action() instanceof SpreadLeaders
            ? ""
            : " in group " + request.group().value())
        + ": " + outcome.name().toLowerCase(Locale.ROOT).replace('_', ' ')
        + (outcome == Outcome.DONE ? "" : " (" + Printable.of(response.content().toUtf8()) + ")");
    if (outcome == Outcome.TRY_AGAIN || outcome == Outcome.OVERLOADED) {
      lines.retries.log(end -> lines.info.accept(line + end));
    } else if (outcome == Outcome.REFUSED && role != ClientRole.OPERATOR) {
      lines.refusals.log(end -> lines.warning.accept(line + end));
    } else {
      lines.info.accept(line);
    }
  }

  /** Notes a request that was carried out. Whoever reads the backup of another gets a line too. */
  private boolean needsLine(ClientRequest request) {
    if (request.action() instanceof ReadBackup read) {
      List<Object> snapshot = List.of(read.last(), read.checksum());
      List<Object> logged = backups.put(request.group(), snapshot);
      return logged == null || !(logged.isEmpty() || logged.equals(snapshot));
    }
    if (request.action() instanceof BeginBackup) {
      backups.put(request.group(), List.of());
    }
    return !(request.action() instanceof ClientRequest.ListLocks) || listed.add(request.group());
  }

  private static String describe(ClientRequest request) {
    Action action = request.action();
    if (action instanceof Administer administer) {
      if (administer.operation() instanceof ChangeMembers change) {
        return "change the members (" + Printable.of(change.change().toString()) + ")"
            + (RequestFlag.SKIP_CHECKS.isAskedBy(request) ? " unchecked" : "");
      } else if (administer.operation() instanceof TransferLeadership transfer) {
        return "transfer the leadership"
            + (transfer.target() == null ? "" : " to " + transfer.target());
      } else if (administer.operation() instanceof FinishUpgrade) {
        return "finish the upgrade";
      }
    } else if (action instanceof TakeSnapshot) {
      return "take a snapshot";
    } else if (action instanceof BeginBackup) {
      return "take a backup";
    } else if (action instanceof ReadBackup read) {
      return "read the backup at index " + read.last().index();
    } else if (action instanceof OfferFork) {
      return "prepare a forced configuration";
    } else if (action instanceof ForceConfiguration force) {
      return "force the voters " + Printable.of(force.voters().toString());
    } else if (action instanceof DecideCommand decide) {
      return "decide command " + decide.index() + " as " + decide.decision();
    } else if (action instanceof SpreadLeaders spread) {
      return "spread the leaders" + (spread.isByPriority() ? " by priority" : "");
    } else if (action instanceof ClientRequest.ListLocks) {
      return "list the locks";
    } else if (action instanceof ClientRequest.ReleaseLock release) {
      return "release the lock " + Printable.of(release.lock()) + " with the token "
          + release.fence();
    }
    return "carry out " + Printable.of(action.toString());
  }
}
