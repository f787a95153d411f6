// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli;

import io.quorate.RaftNode;
import io.quorate.fixtures.Steady;
import io.quorate.json.CommandContext;
import io.quorate.json.RefusedException;
import io.quorate.json.TypedCommand;
import io.quorate.json.TypedQuery;
import io.quorate.json.TypedService;
import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;

/** A typed service for the commands that look into one. */
final class Bank {
  static final TypedService<Bank> SERVICE = TypedService.of(Bank::new, Change.class, Question.class)
      .withRemoteClients()
      .withIdempotencyKeys(Duration.ofHours(1));

  /** Text that would clear a terminal, reverse its line and begin a new one. */
  static final String HOSTILE = "\033[2J\u009b2J\u202e\177\r\n";

  /** That text within a JSON string. */
  static final String ESCAPED = "\\u001B[2J\\u009b2J\\u202e\\u007f\\r\\n";

  final TreeMap<String, Long> accounts = new TreeMap<>();

  /** A setting that makes one server diverge. */
  transient long bonus;

  sealed interface Change<R> extends TypedCommand<Bank, R> {}

  sealed interface Question<R> extends TypedQuery<Bank, R> {}

  record Deposit(String account, long amount) implements Change<Long> {
    @Override
    public Long apply(Bank bank, CommandContext context) {
      if (amount < 0) {
        throw new IllegalStateException("negative for " + account);
      }
      return bank.accounts.merge(account, amount + bank.bonus, Long::sum);
    }
  }

  record Balance(String account, long divisor) implements Question<Long> {
    @Override
    public Long answer(Bank bank) {
      Long balance = bank.accounts.get(account);
      if (balance == null) {
        throw new RefusedException("no account " + account);
      }
      return balance / divisor;
    }
  }

  record Names() implements Question<List<String>> {
    @Override
    public List<String> answer(Bank bank) {
      return List.copyOf(bank.accounts.keySet());
    }
  }

  static NettyTransport transport(String id, String address) {
    return NettyTransport.builder(TestServers.CLUSTER, NodeId.of(id))
        .trustedNetwork()
        .listen(address)
        .build();
  }

  /** Returns the builder of n1, the only server of its cluster. */
  static RaftNode.Builder<TypedCommand<Bank, ?>, Bytes> alone(NettyTransport transport, Path data) {
    return SERVICE
        .newStateMachine()
        .nodeBuilder()
        .transport(transport)
        .dataDirectory(data)
        .config(Steady.ALONE)
        .bootstrap(List.of(NodeId.of("n1")));
  }
}
