// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.quorate.Entry;
import io.quorate.json.format.StoredJson;
import io.quorate.json.format.VersionMarks;
import io.quorate.model.Bytes;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SinceTest {
  private static final TypedService<Shop> SERVICE =
      TypedService.of(Shop::new, Command.class, Question.class);

  static final class Shop {
    long orders;

    @Since(2)
    TreeMap<String, Long> notes = new TreeMap<>();
  }

  enum Speed {
    NORMAL,
    @Since(3)
    EXPRESS
  }

  sealed interface Payment {}

  record Cash() implements Payment {}

  @Since(4)
  record Card() implements Payment {}

  record Line(
      Payment payment, Map<Speed, Long> parts, @Since(2) Optional<Integer> discount) {}

  record Receipt(long number, @Since(6) long points) {}

  sealed interface Command<R> extends TypedCommand<Shop, R> {}

  sealed interface Question<R> extends TypedQuery<Shop, R> {}

  record Order(List<Line> lines) implements Command<Receipt> {
    @Override
    public Receipt apply(Shop shop, CommandContext context) {
      return new Receipt(++shop.orders, 0);
    }
  }

  @Since(5)
  record Reset() implements Command<Long> {
    @Override
    public Long apply(Shop shop, CommandContext context) {
      shop.orders = 0;
      return 0L;
    }
  }

  record Note() implements Command<Long> {
    @Override
    public Long apply(Shop shop, CommandContext context) {
      return shop.notes.merge("a", 1L, Long::sum);
    }
  }

  record Tag(Object value) implements Command<Long> {
    @Override
    public Long apply(Shop shop, CommandContext context) {
      return shop.orders;
    }
  }

  record Orders() implements Question<Long> {
    @Override
    public Long answer(Shop shop) {
      return shop.orders;
    }
  }

  private static Order order(Payment payment, Speed speed, Optional<Integer> discount) {
    return new Order(List.of(new Line(payment, Map.of(speed, 1L), discount)));
  }

  private static Entry<TypedCommand<Shop, ?>> at(int version, TypedCommand<Shop, ?> command) {
    return new Entry<>(1, 1, Instant.EPOCH, command, version);
  }

  private static void assertNeeds(int version, String place, TypedCommand<Shop, ?> command) {
    var machine = SERVICE.newStateMachine();
    long empty = machine.digest();
    String advice = "quorate version " + version;
    assertThatThrownBy(() -> machine.apply(at(version - 1, command)))
        .hasMessageContainingAll(place + " needs version " + version, advice);
    assertThat(machine.digest()).isEqualTo(empty);
    machine.apply(at(version, command));

    Bytes bytes = SERVICE.commandCodec().encode(command);
    assertThat(bytes.toUtf8()).startsWith("v" + version + ":{");
    assertThat(SERVICE.commands.codec(version).decode(bytes)).isEqualTo(command);
    assertThatThrownBy(() -> SERVICE.commands.codec(version - 1).decode(bytes))
        .hasMessageContainingAll("needs version " + version, advice);
  }

  @Test
  void anEarlyCommandFailsInBothReleases() {
    assertNeeds(2, "Line.discount", order(new Cash(), Speed.NORMAL, Optional.of(5)));
    // An old release would take this 0 for an unused field.
    assertNeeds(2, "Line.discount", order(new Cash(), Speed.NORMAL, Optional.of(0)));
    assertNeeds(3, "Speed.EXPRESS", order(new Cash(), Speed.EXPRESS, Optional.of(5)));
    assertNeeds(4, "Card", order(new Card(), Speed.NORMAL, Optional.empty()));
    assertNeeds(5, "Reset", new Reset());
  }

  /** The servers would get a string, in which a new one finds no mark. */
  @Test
  void aMarkThatJsonWouldDropIsRefused() {
    assertThatThrownBy(() -> SERVICE.commandCodec().encode(new Tag(Speed.EXPRESS)))
        .hasMessageContaining("Tag.value");
  }

  sealed interface Updates extends TypedCommand<Shop, Update> {}

  record Update(
      @Since(2) int count,
      @Since(2) Integer limit,
      @Since(3) Boolean isOpen,
      @Since(2) List<String> admins,
      @Since(4) List<String> tags,
      @OmitIfUnused Integer tries)
      implements Updates {
    Update {
      tags = tags == null ? List.of() : List.copyOf(tags);
    }

    @Override
    public Update apply(Shop shop, CommandContext context) {
      return this;
    }
  }

  @Test
  void anUnusedValueIsWrittenOnlyIfItWouldNotComeBack() {
    var service = TypedService.of(Shop::new, Updates.class, Question.class);
    var codec = service.commandCodec();
    var unused = new Update(0, null, null, null, List.of(), 0);
    var zero = new Update(0, 0, null, List.of(), List.of(), null);
    var closed = new Update(0, null, false, null, List.of(), null);

    assertThat(Stream.of(unused, zero, closed).map(each -> codec.encode(each).toUtf8()))
        .map(json -> json.replace('"', '\''))
        .containsExactly(
            "{'@type':'Update'}",
            "v2:{'@type':'Update','limit':0,'admins':[]}",
            "v3:{'@type':'Update','isOpen':false}");
    assertThat(codec.decode(codec.encode(zero))).isEqualTo(zero);

    // A logged command keeps the verdict that every release gives it.
    assertThat(service.resultOf(zero, service.newStateMachine().apply(at(1, zero))))
        .isEqualTo(zero);
    service.commands.requireWritable(unused, 1);
    assertThatThrownBy(() -> service.commands.requireWritable(closed, 2))
        .hasMessageContaining("Update.isOpen needs version 3");
  }

  static final class Quotas {
    @Since(2)
    Integer left;

    @Since(2)
    List<String> bans = new ArrayList<>();
  }

  @Test
  void aSnapshotKeepsABoxedZeroAndANullThatHasReplacedAnInitializer() throws IOException {
    var machine = new Machine<Quotas>(new Quotas()) {};
    assertThat(machine.save()).asString(UTF_8).isEqualTo("{}");
    machine.state().left = 0;
    machine.state().bans = null;
    assertThat(machine.save()).asString(UTF_8).isEqualTo("{\"left\":0,\"bans\":null}");
  }

  sealed interface Dated extends TypedCommand<Shop, Long> {}

  @Since(Integer.MAX_VALUE)
  record Latest() implements Dated {
    @Override
    public Long apply(Shop shop, CommandContext context) {
      return 0L;
    }
  }

  @Test
  void aVersionMayHaveTenDigits() {
    var codec = TypedService.of(Shop::new, Dated.class, Question.class).commandCodec();
    assertThat(codec.decode(codec.encode(new Latest()))).isEqualTo(new Latest());
    assertThatThrownBy(() -> codec.decode(Bytes.utf8("v9999999999:{}")))
        .hasMessageContaining("needs version 9999999999");
  }

  @Test
  void whatIsUnusedLeavesTheBytesAsTheyWere() throws IOException {
    Order order = order(new Cash(), Speed.NORMAL, Optional.empty());
    assertThat(SERVICE.commandCodec().encode(order).toUtf8().replace('"', '\''))
        .isEqualTo("{'@type':'Order','lines':[{'payment':{'@type':'Cash'},'parts':{'NORMAL':1}}]}");
    var machine = SERVICE.newStateMachine();
    assertThat(machine.apply(at(1, order)).toUtf8()).isEqualTo("{\"number\":1}");
    var snapshot = new ByteArrayOutputStream();
    try (var capture = machine.snapshot()) {
      capture.writeTo(snapshot);
    }
    assertThat(Bytes.wrap(snapshot.toByteArray()).toUtf8()).isEqualTo("{\"orders\":1}");
    machine.restore(new ByteArrayInputStream(snapshot.toByteArray()));
    assertThat(machine.apply(at(2, new Note())).toUtf8()).isEqualTo("1");
  }

  @Test
  void anOldCallerSkipsTheNewFieldsOfAResult() {
    Bytes reply = Bytes.utf8("{\"tags\":[[1],2],\"more\":{\"a\":{}},\"number\":7}");
    assertThat(SERVICE.resultOf(new Order(List.of()), reply)).isEqualTo(new Receipt(7, 0));
  }

  @Test
  void theTestToolsReportANewPartOfTheStateThatIsUsedEarly() {
    List<String> mistakes = new ArrayList<>();
    var machine = SERVICE.newStateMachine();
    machine.check.reportTo(mistakes::add);
    machine.apply(at(2, new Note()));
    assertThat(mistakes).isEmpty();
    machine.apply(at(1, new Note()));
    assertThat(mistakes)
        .singleElement()
        .asString()
        .startsWith("Note leaves Shop.notes in the state");
  }

  record Box<T>(T content, List<Box<List<T>>> more) {}

  record Nested(Box<Optional<Speed[]>> box) {}

  record First(@Since(1) long count) {}

  @Since(2)
  interface Marked {}

  private static int declaredBy(Class<?> type) {
    return VersionMarks.declaredBy(TypeFactory.defaultInstance().constructType(type))
        .version();
  }

  @Test
  void theVersionIsTheHighestMarkOrTheNamedOne() {
    assertThat(SERVICE.newStateMachine().version()).isEqualTo(6);
    assertThat(SERVICE.withVersion(7).newStateMachine().version()).isEqualTo(7);
    assertThat(SERVICE.newStateMachine().version()).isEqualTo(6);
    assertThatThrownBy(() -> SERVICE.withVersion(5)).hasMessageContaining("has version 6 already");
    assertThat(declaredBy(Shop.class)).isEqualTo(2);
    assertThat(declaredBy(Line.class)).isEqualTo(4);
    assertThat(declaredBy(Nested.class)).isEqualTo(3);
    assertThatThrownBy(() -> declaredBy(First.class)).hasMessageContaining("First.count");
    assertThatThrownBy(() -> declaredBy(Marked.class)).hasMessageContaining("Marked");
  }

  interface Shape {}

  record Circle(@Since(2) long radius) implements Shape {}

  record Listed(
      @JsonTypeInfo(use = JsonTypeInfo.Id.NAME) @JsonSubTypes(@JsonSubTypes.Type(Circle.class))
      Shape shape) {}

  record Single(@JsonDeserialize(as = Circle.class) Shape shape) {}

  record Several(@JsonDeserialize(contentAs = Circle.class) List<Shape> shapes) {}

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
  @JsonSubTypes(@JsonSubTypes.Type(Dog.class))
  interface Animal {}

  interface Pet extends Animal {}

  @Since(2)
  record Dog() implements Pet {}

  @Test
  void aMarkCountsInAClassThatOnlyAnAnnotationNames() {
    assertThat(List.of(Listed.class, Single.class, Several.class, Pet.class))
        .map(SinceTest::declaredBy)
        .containsExactly(2, 2, 2, 2);
  }

  @Since(2)
  abstract static sealed class Voucher {}

  static final class Gift extends Voucher {}

  @Since(2)
  static sealed class Coupon {}

  static final class Rebate extends Coupon {}

  @Test
  void theMarkOfAClassCountsForItsSubclasses() {
    assertThat(StoredJson.of(Voucher.class).marksOf(new Gift()).version()).isEqualTo(2);
    assertThat(StoredJson.of(Coupon.class).marksOf(new Rebate()).version()).isEqualTo(2);
  }

  static final class Limits {
    @Since(2)
    int tries = 3;
  }

  @Test
  void aNewFieldMustStartUnused() {
    Supplier<Bytes> encoding = () -> JsonCodec.of(Limits.class).encode(new Limits());
    assertThatThrownBy(encoding::get).hasMessageContaining("has @Since, so it must start as null");
  }
}
