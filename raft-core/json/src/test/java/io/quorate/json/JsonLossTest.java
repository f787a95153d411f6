// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIdentityInfo;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.annotation.ObjectIdGenerators;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.HashMultimap;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.LinkedListMultimap;
import io.quorate.Codec;
import io.quorate.model.Bytes;
import java.io.File;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.Timestamp;
import java.util.ArrayList;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The JSON of a command loses no data in silence. */
@SuppressWarnings({"serial", "JavaUtilDate", "UnusedVariable"})
@Tag("slow")
class JsonLossTest {
  private static final Codec<Command> CODEC = JsonCodec.of(Command.class);

  static class Payment {
    long cents;
  }

  static class Refund extends Payment {
    String reason;
  }

  static final class Reversal extends Payment {
    long balance() {
      return -cents;
    }
  }

  @JsonInclude(JsonInclude.Include.NON_NULL) // The codec ignores it.
  static final class UsualRefund extends Refund {}

  @JsonAutoDetect(fieldVisibility = JsonAutoDetect.Visibility.NONE)
  interface Masking {}

  static final class Masked extends Payment implements Masking {}

  @JsonNaming(PropertyNamingStrategies.UpperCamelCaseStrategy.class)
  static final class Renamed extends Payment {
    Renamed() {
      cents = 5;
    }
  }

  interface Urgent {
    default boolean isUrgent() {
      return true;
    }
  }

  static final class UrgentPayment extends Payment implements Urgent {}

  static final class WithNote extends Payment {
    transient String note;
  }

  static final class Chained extends Payment {
    final List<Payment> others = new ArrayList<>();
  }

  record Box<T>(T content) {}

  record Wrapped(@JsonValue List<Payment> all) {}

  static class Name {
    @JsonValue
    final String text;

    @JsonCreator
    Name(String text) {
      this.text = text;
    }
  }

  static final class Alias extends Name implements Urgent {
    Alias() {
      super("a");
    }
  }

  sealed interface Step {}

  @JsonTypeName("Pay")
  static non-sealed class Pay implements Step {}

  static final class InheritsItsName extends Pay implements Urgent {}

  static sealed class Base {}

  static final class Permitted extends Base {}

  static final class Tags extends ArrayList<String> {}

  static final class Deadline extends Date implements Urgent {}

  @JsonIdentityInfo(generator = ObjectIdGenerators.IntSequenceGenerator.class)
  static final class Friend {
    Friend other;
  }

  static class Saved implements Serializable {
    transient List<String> content = new ArrayList<>();

    private void writeObject(ObjectOutputStream out) throws IOException {
      out.writeObject(content);
    }
  }

  static final class SavedChild extends Saved {
    int size;

    private void writeObject(ObjectOutputStream out) throws IOException {
      out.defaultWriteObject();
    }
  }

  static final class PackedOnWrite implements Serializable {
    transient String content = "a";
    String packed;

    private void writeObject(ObjectOutputStream out) throws IOException {
      packed = content;
      out.defaultWriteObject();
    }
  }

  static final class Replaced implements Serializable {
    transient String content = "a";

    private Object writeReplace() {
      return content;
    }

    private void writeObject(ObjectOutputStream out) throws IOException {
      out.defaultWriteObject();
    }
  }

  static final class WithCache implements Serializable {
    transient int hash = 1;
  }

  static final class Command {
    Payment payment;
    Refund refund;
    List<Map<String, Payment[]>> deep;
    Optional<Payment> optional = Optional.empty();
    AtomicReference<Payment> reference = new AtomicReference<>();
    Box<Payment> box;
    Box<Refund> boxedRefund;
    Wrapped wrapped;
    Name name;
    Map<Name, Long> byName;
    Step step;
    Base base;
    List<String> tags;
    Date date;
    Color color;
    Friend friend;
    WithCache cached;
    Object anything;
    Map<String, Object> attributes;
    Box<BigDecimal> price;
    Path path;
    File file;

    @JsonTypeInfo(use = JsonTypeInfo.Id.CLASS)
    Payment typed;

    @JsonDeserialize(as = Refund.class)
    Payment alwaysRefund;
  }

  private static Command command(Consumer<Command> change) {
    Command command = new Command();
    change.accept(command);
    return command;
  }

  private static Refund refund(String reason) {
    Refund refund = new Refund();
    refund.reason = reason;
    return refund;
  }

  static Stream<Consumer<Command>> subclasses() {
    return Stream.of(
        c -> c.payment = refund("broken"),
        c -> c.payment = refund(null),
        c -> c.payment = new Reversal(),
        c -> c.payment = new UsualRefund(),
        c -> c.payment = new UrgentPayment(),
        c -> c.payment = new WithNote(),
        c -> c.payment = new Masked(),
        c -> c.payment = new Renamed(),
        c -> c.payment = new Refund() {},
        c -> c.payment = new Payment() {
          final long fee = 1;
        },
        c -> c.deep = List.of(Map.of("secret", new Payment[] {new Payment(), new Reversal()})),
        c -> c.optional = Optional.of(new Reversal()),
        c -> c.reference.set(new Reversal()),
        c -> c.box = new Box<>(new Reversal()),
        c -> c.wrapped = new Wrapped(List.of(new Reversal())),
        c -> c.name = new Alias(),
        c -> c.byName = Map.of(new Alias(), 1L),
        c -> c.step = new InheritsItsName(),
        c -> c.date = new Deadline(),
        c -> {
          c.payment = new Reversal();
          c.anything = new Payment();
        },
        c -> c.payment = c.typed = c.refund = refund(null));
  }

  @ParameterizedTest
  @MethodSource("subclasses")
  void refusesASubclassAtAnyDepth(Consumer<Command> change) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> CODEC.encode(command(change)))
        .withMessageStartingWith("JSON would change Command.")
        .withMessageNotContaining("secret");
  }

  @Test
  void refusesASubclassOfTheCommandItselfButReadsOneThatIsStored() {
    Codec<Payment> codec = JsonCodec.of(Payment.class);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> codec.encode(refund("broken")))
        .withMessageContainingAll("JSON would change Refund: ", "$Refund comes back");
    Chained cycle = new Chained();
    cycle.others.addAll(List.of(cycle, cycle));
    assertThatIllegalArgumentException().isThrownBy(() -> codec.encode(cycle));
    assertThat(codec.decode(Bytes.utf8("{\"cents\":5}")).cents).isEqualTo(5);
    assertThat(CODEC.decode(Bytes.utf8("{\"payment\":{\"reason\":null}}")).payment)
        .isNotNull();
  }

  static Stream<Consumer<Command>> accepted() {
    return Stream.of(
        c -> c.payment = new Payment() {},
        c -> c.refund = new Refund() {
          {
            reason = "captured " + c.tags;
          }
        },
        c -> c.refund = refund("broken"),
        c -> c.typed = refund("broken"),
        c -> c.alwaysRefund = refund("broken"),
        c -> c.base = new Permitted(),
        c -> c.step = new Pay(),
        c -> c.tags = new Tags(),
        c -> c.date = new Timestamp(1),
        c -> c.color = Color.GREEN,
        c -> {
          c.friend = new Friend();
          c.friend.other = c.friend;
        },
        c -> c.cached = new WithCache(),
        c -> c.price = new Box<>(new BigDecimal("0.10")),
        c -> c.path = Path.of("a").toAbsolutePath());
  }

  @ParameterizedTest
  @MethodSource("accepted")
  void acceptsWhatLosesNoData(Consumer<Command> change) {
    Bytes json = CODEC.encode(command(change));
    assertThat(CODEC.encode(CODEC.decode(json))).isEqualTo(json);
  }

  static Stream<Object> hiddenContents() {
    return Stream.of(
        HashMultimap.create(),
        ArrayListMultimap.create(),
        LinkedListMultimap.create(),
        LinkedHashMultimap.create(),
        new Saved(),
        new Saved() {},
        new PackedOnWrite(),
        new Replaced(),
        new SavedChild());
  }

  @ParameterizedTest
  @MethodSource("hiddenContents")
  void refusesAClassThatSavesItsTransientFields(Object value) {
    assertThatIllegalArgumentException()
        .isThrownBy(() ->
            CODEC.encode(command(c -> c.attributes = Map.of("secret", Set.of(value)))))
        .withMessageStartingWith(
            "JSON would change Command.attributes[*][*]: a " + value.getClass().getName())
        .withMessageContaining("transient");
  }

  record Roles(Map<String, HashMultimap<String, String>> byTenant) {}

  @Test
  void aMultimapFailsTheSnapshotButAStoredOneIsRead() throws IOException {
    var machine = new Machine<Roles>(new Roles(new HashMap<>())) {};
    machine.load(Bytes.utf8("{\"byTenant\":{\"secret\":{}}}").toByteArray());
    machine.state().byTenant.get("secret").put("ann", "admin");
    assertThatThrownBy(machine::save)
        .hasMessageStartingWith("a restore would change state.byTenant[*]: a com.google")
        .satisfies(e -> assertThat(e.getCause()).hasMessageNotContaining("secret"));
  }

  static Stream<Consumer<Command>> changedValues() {
    return Stream.of(
        c -> c.attributes = Map.of("secret", List.of(new BigDecimal("0.12345678901234567890"))),
        c -> c.refund = new UsualRefund(),
        c -> c.anything = refund("would arrive as a map"),
        c -> c.anything = HashMultiset.create(List.of("a")),
        c -> c.path = Path.of("secret"),
        c -> c.file = new File("secret"));
  }

  @ParameterizedTest
  @MethodSource("changedValues")
  void refusesAValueThatWouldArriveChanged(Consumer<Command> change) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> CODEC.encode(command(change)))
        .withMessageStartingWith("JSON would change Command.")
        .withMessageNotContaining("secret");
  }
}
