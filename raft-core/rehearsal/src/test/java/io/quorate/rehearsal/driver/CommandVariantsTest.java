// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal.driver;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.model.Bytes;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CommandVariantsTest {
  sealed interface Command {}

  enum Mode {
    SLOW,
    FAST
  }

  record Options(Mode mode, List<Long> after) {}

  record Submit(String queue, Options options) implements Command {
    Submit {
      if (queue.length() < 2) {
        throw new IllegalArgumentException("too short");
      }
    }
  }

  record Pause(int seconds, boolean isHard) implements Command {}

  record Twice(Command command) implements Command {}

  static final class Plain implements Command {
    int count;
  }

  private static Map<String, String> samples(Map<Class<?>, Object> real) throws Exception {
    Codec<Object> codec = Codec.of(command -> Bytes.utf8(command.toString()), Bytes::toUtf8);
    return CommandVariants.of(Command.class, codec, real).stream()
        .collect(toMap(Variant::name, variant -> variant.sample().toUtf8()));
  }

  @Test
  void aSampleIsARealCommandWithOneChange() throws Exception {
    Submit real = new Submit("mail", new Options(Mode.SLOW, List.of()));

    assertThat(samples(Map.of(Submit.class, real)))
        .containsEntry(
            "Submit.options.mode.FAST", "Submit[queue=mail, options=Options[mode=FAST, after=[]]]")
        .containsEntry(
            "Submit.options.after", "Submit[queue=mail, options=Options[mode=SLOW, after=[1]]]");
  }

  @Test
  void aKindThatTheLogLacksIsMadeUpAlsoInsideAnother() throws Exception {
    assertThat(samples(Map.of()))
        .containsEntry("Pause", "Pause[seconds=1, isHard=true]")
        .containsEntry("Twice.command.Pause", "Twice[command=Pause[seconds=1, isHard=true]]");
  }

  @Test
  void whatCannotBeMadeUpIsListedWithoutASample() throws Exception {
    assertThat(samples(Map.of())).containsEntry("Submit", "").containsEntry("Plain.count", "");
  }
}
