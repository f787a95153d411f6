// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.core.ResolvableType.forClassWithGenerics;

import io.quorate.RaftNode;
import io.quorate.json.BlockingCaller;
import io.quorate.json.Caller;
import io.quorate.json.CommandContext;
import io.quorate.json.TypedCommand;
import io.quorate.json.TypedQuery;
import io.quorate.json.TypedService;
import io.quorate.json.TypedStateMachine;
import io.quorate.model.Bytes;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.context.annotation.Bean;

@Tag("slow")
class TypedBeanTest {
  @RegisterExtension
  final Applications applications = new Applications();

  static final class Visits {
    long count;
  }

  sealed interface Command extends TypedCommand<Visits, Long> {}

  sealed interface Question extends TypedQuery<Visits, Long> {}

  record Visit() implements Command {
    @Override
    public Long apply(Visits visits, CommandContext context) {
      return ++visits.count;
    }
  }

  record Count() implements Question {
    @Override
    public Long answer(Visits visits) {
      return visits.count;
    }
  }

  static class Beans {
    @Bean
    TypedStateMachine<Visits> visits() {
      return TypedService.of(Visits::new, Command.class, Question.class).newStateMachine();
    }
  }

  record User(
      Caller<Visits> visits,
      BlockingCaller<Visits> blocking,
      RaftNode<TypedCommand<Visits, ?>, Bytes> node) {}

  @Test
  void aTypedStateMachineGivesBothCallersAndANode() {
    var app = applications.start(List.of(Beans.class, User.class), "quorate.keys.keep=1h");
    assertThat(app.getBeanNamesForType(forClassWithGenerics(BlockingCaller.class, Visits.class)))
        .hasSize(1);
    assertThat(app.getBeanNamesForType(forClassWithGenerics(BlockingCaller.class, String.class)))
        .isEmpty();
    User user = app.getBean(User.class);
    assertThat(user.visits().callOnce("key", new Visit()).join()).isOne();
    assertThat(user.visits().callOnce("key", new Visit()).join()).isOne();
    assertThat(user.blocking().callOnce("key", new Visit())).isOne();
    assertThat(user.visits().query(new Count()).join()).isOne();
    assertThat(user.node().changes(1).join().entries()).hasSize(1);
  }
}
