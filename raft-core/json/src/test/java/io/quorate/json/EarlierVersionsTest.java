// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.model.Bytes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A test of the second release also replays its commands as the first one has logged them. */
class EarlierVersionsTest {
  enum Kind {
    CASH,
    @Since(2)
    WIRE
  }

  static final class Bank {
    TreeMap<String, Long> accounts = new TreeMap<>();
    List<Kind> kinds = new ArrayList<>();
    Instant due;

    @Since(2)
    long count;

    @Since(2)
    Integer left;

    void onTime(Instant now) {
      due = null;
      count++;
    }
  }

  sealed interface Command extends TypedCommand<Bank, Long> {
    default void run(Bank bank, CommandContext context) {}

    @Override
    default Long apply(Bank bank, CommandContext context) {
      run(bank, context);
      return 0L;
    }
  }

  sealed interface Question<R> extends TypedQuery<Bank, R> {}

  record Count(boolean checksVersion) implements Command {
    @Override
    public void run(Bank bank, CommandContext context) {
      bank.count += !checksVersion || context.version() >= 2 ? 1 : 0;
    }
  }

  record Delay(@Since(2) Duration time) implements Command {
    Delay {
      time = time == null ? Duration.ZERO : time;
    }
  }

  record Copied(@Since(2) List<String> tags) implements Command {
    Copied {
      tags = List.copyOf(tags);
    }
  }

  record Tagged(@Since(2) List<String> tags) implements Command {
    @Override
    public void run(Bank bank, CommandContext context) {
      tags.forEach(tag -> bank.accounts.put(tag, 0L));
    }
  }

  record Wake() implements Command {
    @Override
    public void run(Bank bank, CommandContext context) {
      bank.due = context.time().plusSeconds(3600);
    }
  }

  @Since(2)
  record Open(String account, @Since(3) List<String> owners) implements Command {
    Open {
      owners = owners == null ? List.of() : owners;
    }

    @Override
    public void run(Bank bank, CommandContext context) {
      bank.accounts.put(account, 0L);
    }
  }

  record Pay(String account, Kind kind, @Since(2) String iban) implements Command {
    Pay {
      if (kind == Kind.WIRE) {
        Objects.requireNonNull(iban);
      }
    }

    @Override
    public void run(Bank bank, CommandContext context) {
      bank.accounts.put(account, Objects.requireNonNull(bank.accounts.get(account)) + 1);
      bank.kinds.add(kind);
    }
  }

  record OneOrMany(String account, @Since(2) List<String> accounts) implements Command {
    OneOrMany {
      if (account == null && accounts == null) {
        throw new IllegalArgumentException("no account");
      }
    }
  }

  record Delete(String key, @Since(2) String prefix) implements Command {
    @Override
    public void validate() {
      if ((key == null) == (prefix == null)) {
        throw new IllegalArgumentException("give a key or a prefix");
      }
    }

    @Override
    public void run(Bank bank, CommandContext context) {
      bank.accounts.remove(key == null ? prefix.trim() : key);
    }
  }

  record Limit(@Since(2) Integer left, @Since(2) Boolean isHard) implements Command {
    Limit {
      isHard = isHard != null && isHard;
    }

    @Override
    public void run(Bank bank, CommandContext context) {
      bank.left = isHard ? Integer.valueOf(0) : left;
    }
  }

  record Active(
      @Since(2) Boolean is,
      @Since(2) Integer least,
      @Since(2) int most) implements Question<String> {
    @Override
    public String answer(Bank bank) {
      return is + " " + least;
    }
  }

  private static TypedService<Bank> service(Supplier<Bank> empty) {
    return TypedService.of(empty, Command.class, Question.class)
        .withTimers(bank -> bank.due, Bank::onTime)
        .withRemoteClients();
  }

  private static void check(Supplier<Bank> empty, Command... commands) {
    try (var cluster = TypedTests.start(1, 1, service(empty))) {
      Stream.of(commands).forEach(cluster::propose);
      assertThat(cluster.checkStateMachine()).isEmpty();
    }
  }

  static Stream<Arguments> mistakes() {
    return Stream.of(
        Arguments.of(new Count(false), "has Bank.count at version 1"),
        Arguments.of(new Wake(), "the state after a timer has Bank.count at version 1"),
        Arguments.of(
            new Delay(Duration.ofDays(1)),
            "can have {\"@type\":\"Delay\"}, but the constructor gives Delay.time a value"),
        Arguments.of(
            new Copied(List.of("a")), "its constructor throws java.lang.NullPointerException"),
        Arguments.of(
            new Tagged(List.of("a")),
            "(Tagged[tags=null]) throws a java.lang.NullPointerException"));
  }

  @Tag("thorough")
  @ParameterizedTest
  @MethodSource("mistakes")
  void aMistakeFailsTheTest(Command command, String message) {
    assertThatThrownBy(() -> check(Bank::new, command)).hasMessageContaining(message);
  }

  @Test
  void theEmptyStateMustNotHaveANewConstant() {
    Supplier<Bank> withAllKinds = () -> {
      Bank bank = new Bank();
      bank.kinds.addAll(List.of(Kind.values()));
      return bank;
    };
    assertThatThrownBy(() -> check(withAllKinds))
        .hasMessageContaining("the empty state has Kind.WIRE at version 1");
  }

  @Test
  void aCorrectReleasePasses() {
    check(
        Bank::new,
        new Count(true),
        new Limit(null, true),
        new Delete(null, "a"),
        new Open("ann", List.of("ann")),
        new Pay("ann", Kind.CASH, null),
        new Pay("ann", Kind.WIRE, "DE00"),
        new OneOrMany(null, List.of("ann")));
  }

  @Test
  void aRemoteQueryKeepsItsBoxedValues() {
    var codec = service(Bank::new).remoteQuery.question();
    Bytes bytes = codec.encode(new Active(false, 0, 0));
    assertThat(bytes.toUtf8()).isEqualTo("v2:{\"@type\":\"Active\",\"is\":false,\"least\":0}");
    assertThat(codec.decode(bytes)).isEqualTo(new Active(false, 0, 0));
    assertThat(codec.encode(new Active(null, null, 0)).toUtf8())
        .isEqualTo("{\"@type\":\"Active\"}");
  }

  @Test
  void aCommandKeepsABoxedValueUnlessItsConstructorRestoresIt() {
    assertThat(service(Bank::new).commandCodec().encode(new Limit(0, false)).toUtf8())
        .isEqualTo("v2:{\"@type\":\"Limit\",\"left\":0}");
  }
}
