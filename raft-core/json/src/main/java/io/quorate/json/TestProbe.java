// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import io.quorate.json.format.StoredJson;
import io.quorate.json.format.VersionMarks;
import io.quorate.json.format.mapper.Variants;
import io.quorate.json.format.typed.FormatLog;
import io.quorate.model.Bytes;
import io.quorate.runtime.hook.LostEvent;
import io.quorate.testing.state.TypedProbe;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The test tools' view of a state machine. */
@SuppressWarnings("unchecked") // The tools pass only objects of the same service.
final class TestProbe<S> implements TypedProbe {
  private final TypedStateMachine<S> machine;
  private final Map<Integer, StoredJson<TypedCommand<S, ?>>> earlier = new HashMap<>();

  TestProbe(TypedStateMachine<S> machine) {
    this.machine = machine;
  }

  @Override
  public void reportMistakes(Consumer<String> mistakes) {
    machine.check.reportTo(mistakes);
  }

  @Override
  public void reportQueries(BiConsumer<Long, Object> queries) {
    machine.check.queries = queries;
  }

  @Override
  public Reply decode(Object command, Bytes reply) {
    Reply result =
        replyOf(machine.service().commands.repliesOf((TypedCommand<S, ?>) command), reply);
    String events = machine.events.describeLast();
    return events == null
        ? result
        : new Reply(
            result.json() + " with the events " + events,
            31 * result.digest() + events.hashCode(),
            result.content());
  }

  @Override
  public @Nullable Reply answer(Object query) {
    var queries = machine.service().queries;
    if (queries.resultTypeOf(query.getClass()) == null) {
      return null;
    }
    try {
      return replyOf(
          queries.repliesOf((TypedQuery<S, ?>) query), machine.answer((TypedQuery<S, ?>) query));
    } catch (Exception e) {
      return verbatim(e.getClass().getName());
    }
  }

  private static Reply replyOf(Replies replies, Bytes reply) {
    try {
      Object result = replies.decode(reply);
      return new Reply(
          reply.toUtf8(), replies.json.digest(result), replies.json.digestInAnyOrder(result));
    } catch (RuntimeException _) { // It is a refusal, or its result is lost.
      return verbatim(reply.toUtf8());
    }
  }

  private static Reply verbatim(String text) {
    return new Reply(text, text.hashCode(), text.hashCode());
  }

  @Override
  public Object state() {
    return machine.state();
  }

  @Override
  public void restoreFrom(TypedProbe source) throws IOException {
    machine.restore(new ByteArrayInputStream(machine.service().state.write((S) source.state())));
  }

  @Override
  public @Nullable Object atVersion(Object command, int version) throws IOException {
    var json = machine.service().commands.json;
    var call = (TypedCommand<S, ?>) command;
    if (json.marksOf(call, version).version() > version) {
      return null;
    }
    byte[] old = earlier
        .computeIfAbsent(version, _ -> json.with(Variants.withoutFieldsAfter(version)))
        .write(call);
    String what =
        "a log of version " + version + " can have " + Bytes.wrap(old).toUtf8() + ", but ";
    VersionMarks used;
    try {
      call = json.read(old);
      used = json.marksOf(call);
    } catch (IOException e) {
      String mistake = what + "its constructor throws " + e.getCause() + ". It must accept null, 0"
          + " or false in a field with @Since.";
      if (e.getCause() instanceof NullPointerException) {
        throw new AssertionError(mistake, e);
      }
      FormatLog.warn(mistake); // The new field may stand in for an old one, which is then missing.
      return null;
    }
    if (used.version() > version) {
      throw new AssertionError(what + "the constructor gives " + used.place() + " a value, so that"
          + " command would fail. Turn null only into an empty list, map or string, and choose any"
          + " other default in apply.");
    }
    try {
      call.validate();
      return call;
    } catch (RuntimeException _) {
      return null; // The new field stands in for an old one, so no log has this command.
    }
  }

  @Override
  public void requireVersion(int version, String when) {
    LostEvent lost = machine.events.lost();
    if (lost != null) {
      throw new AssertionError("an event is lost: " + lost.reason());
    }
    VersionMarks used = machine.service().state.marksOf(machine.state());
    if (used.version() > version) {
      throw new AssertionError(
          when + " has " + used.place() + " at version " + version + ", which the"
              + " last release cannot read. Use it only if context.version() is at least "
              + used.version());
    }
  }
}
