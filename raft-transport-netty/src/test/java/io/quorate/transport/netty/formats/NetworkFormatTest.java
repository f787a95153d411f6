// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.formats;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import io.quorate.client.ClientRequest;
import io.quorate.transport.netty.codec.FrameType;
import io.quorate.transport.netty.codec.ProtocolException;
import io.quorate.transport.netty.proto.Hello;
import io.quorate.transport.netty.proto.MessageHeader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * This release understands the frames of the last one, and writes them in the same way. If that
 * fails, "Add a fact" in docs/contribute/compatibility.md says what to do.
 */
class NetworkFormatTest {
  private static final EnumSet<FrameType> OLD_TYPES =
      EnumSet.of(FrameType.OLD_MESSAGE, FrameType.OLD_MESSAGES);

  static Stream<Path> lastRelease() throws IOException {
    return StoredFormats.file("frames.txt").files().stream().map(Path::getParent);
  }

  @ParameterizedTest
  @MethodSource("lastRelease")
  @DisplayName("frames keep their bytes and their meaning")
  void frames(Path release) throws IOException, ProtocolException {
    List<SampleFrame> samples = SampleFrame.all();
    for (String line : Files.readAllLines(release.resolve("frames.txt"))) {
      byte[] bytes = HexFormat.of().parseHex(line);
      if (OLD_TYPES.contains(FrameType.ofCode(bytes[4]))) {
        continue; // Preview10FrameTest checks these.
      }
      SampleFrame frame = SampleFrame.fromBytes(bytes);
      assertThat(samples.contains(frame))
          .as("%s meant something else than %s; see docs/compatibility.md", release, frame)
          .isTrue();
      assertThat(HexFormat.of().formatHex(frame.toBytes()))
          .as("%s could not read %s; see docs/compatibility.md", release, frame)
          .isEqualTo(line);
    }
  }

  @ParameterizedTest
  @MethodSource("lastRelease")
  @DisplayName("the fields of headers keep their numbers and types")
  void fields(Path release) throws IOException {
    List<String> today = new ArrayList<>(fields());
    today.addAll(fields(MessageHeader.getDescriptor().getFile()));
    assertThat(today).containsAll(Files.readAllLines(release.resolve("fields.txt")));
  }

  @Test
  @DisplayName("there are samples of all frames and requests")
  void samples() {
    List<SampleFrame> samples = SampleFrame.all();
    assertThat(samples).extracting(SampleFrame::type).containsAll(EnumSet.complementOf(OLD_TYPES));
    List<?> actions = samples.stream()
        .filter(sample -> sample.content() instanceof ClientRequest)
        .map(sample -> ((ClientRequest) sample.content()).action().getClass())
        .toList();
    assertThat(ClientRequest.class.getDeclaredClasses())
        .filteredOn(Class::isRecord)
        .allMatch(actions::contains);
  }

  /** Returns a line for each field of a header and for each value of an enum. */
  static List<String> fields() {
    return fields(Hello.getDescriptor().getFile());
  }

  private static List<String> fields(FileDescriptor file) {
    Stream<String> fields = file.getMessageTypes().stream()
        .flatMap(header -> header.getFields().stream())
        .map(NetworkFormatTest::describe);
    Stream<String> values = file.getEnumTypes().stream()
        .flatMap(type -> type.getValues().stream())
        .map(value -> value.getFullName() + " = " + value.getNumber());
    return Stream.concat(fields, values).toList();
  }

  private static String describe(FieldDescriptor field) {
    return (field.isRepeated() ? "repeated " : "")
        + field.getType().name().toLowerCase(Locale.ROOT)
        + " "
        + field.getFullName()
        + " = "
        + field.getNumber();
  }
}
