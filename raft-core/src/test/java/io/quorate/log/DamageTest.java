// SPDX-License-Identifier: Apache-2.0
package io.quorate.log;

import static io.quorate.log.TestLogs.G;
import static io.quorate.log.TestLogs.append;
import static io.quorate.log.TestLogs.entry;
import static io.quorate.log.TestLogs.fill;
import static io.quorate.log.TestLogs.verify;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.log.files.AcknowledgedMark;
import io.quorate.log.files.SegmentName;
import io.quorate.log.format.StoredRecord;
import io.quorate.model.UnknownFormatException;
import io.quorate.spi.CorruptLogException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Damages a log between two starts, and checks what the next start says. */
@Tag("slow")
class DamageTest {
  private static final int SEGMENT_BYTES = 2_048;
  private static final int LAST = 40;

  private final FaultyDisk disk = new FaultyDisk(new SplittableRandom(1));

  @BeforeEach
  void makeLog() throws IOException {
    try (SegmentLog storage = open()) {
      fill(storage, 1, LAST);
    }
    assertThat(segments()).hasSizeGreaterThan(2);
  }

  private SegmentLog open() throws IOException {
    return SegmentLog.open(disk.start(), SEGMENT_BYTES);
  }

  /** Opens the log and verifies all of its files. */
  private SegmentLog openAndVerify() throws IOException {
    SegmentLog storage = open();
    storage.verify();
    try {
      storage.recover(G);
      return storage;
    } catch (IOException e) {
      storage.close();
      throw e;
    }
  }

  /** Returns the names of all segments, without the spare file. */
  private List<String> segments() {
    return SegmentName.among(List.copyOf(disk.files().keySet())).stream()
        .filter(segment -> segment.number() > 0)
        .map(SegmentName::toString)
        .toList();
  }

  /** Returns the file that contains a text, and the offset of the text. */
  private Map.Entry<String, Integer> find(String text) {
    for (String name : segments()) {
      int at = new String(disk.file(name).bytes(), StandardCharsets.ISO_8859_1).lastIndexOf(text);
      if (at >= 0) {
        return Map.entry(name, at);
      }
    }
    throw new AssertionError(text);
  }

  @Test
  void namesTheDamagedEntryAndItsPlace() {
    for (int index = 2; index <= LAST; index++) {
      Map.Entry<String, Integer> place = find("<payload " + index + ">");
      FaultyContent file = disk.file(place.getKey());
      int record = place.getValue() - StoredRecord.HEADER_BYTES - 37;
      file.damage(place.getValue() + 3, 4);

      assertThatThrownBy(this::openAndVerify)
          .isInstanceOf(CorruptLogException.class)
          .hasMessageStartingWith("group 7, index " + index + ": disk/" + place.getKey()
              + " is damaged at byte " + record + ",");

      file.damage(place.getValue() + 3, 4);
    }
  }

  @Test
  void refusesWhicheverByteWasDamaged() throws IOException {
    for (String name : segments()) {
      FaultyContent file = disk.file(name);
      int accepted = 0;
      int end = find("<payload " + LAST + ">").getKey().equals(name)
          ? find("<payload " + LAST + ">").getValue() + 60
          : file.bytes().length;
      for (int offset = 0; offset < end; offset++) {
        file.damage(offset, 1 << offset % 8);
        try (SegmentLog storage = openAndVerify()) {
          // The byte is not used: it is between two records or after the last one.
          verify(storage, 1, LAST);
          accepted++;
        } catch (IOException e) {
          assertThat(e).hasMessageContaining(name);
        }
        file.damage(offset, 1 << offset % 8);
      }
      assertThat(accepted).as(name).isLessThan(end / 4);
    }
  }

  @Test
  void refusesALogWithoutOneOfItsFiles() {
    for (String name : segments()) {
      FaultyContent file = disk.file(name);
      disk.files().remove(name);

      assertThatThrownBy(this::open).as(name).isInstanceOf(IOException.class);

      disk.files().put(name, file);
    }
    disk.files().remove(AcknowledgedMark.FILE);
    assertThatThrownBy(this::open).hasMessageContaining("acknowledged.mark is missing");
  }

  @Test
  void refusesADirectoryWithOtherFiles() {
    disk.files().clear();
    disk.files().put("holiday.jpg", new FaultyContent());

    assertThatThrownBy(this::open).hasMessageContaining("it contains holiday.jpg");
  }

  @Test
  void refusesALogOfALaterFormat() {
    List<String> segments = segments();
    FaultyContent newest = disk.file(segments.getLast());
    ByteBuffer header = ByteBuffer.wrap(newest.bytes().clone());
    int crcAt = StoredRecord.HEADER_BYTES + header.getInt(StoredRecord.SIZE_AT);
    header.putInt(StoredRecord.HEADER_BYTES, 99);
    CRC32C crc = new CRC32C();
    crc.update(header.array(), 0, crcAt);
    header.putInt(crcAt, (int) crc.getValue());
    newest.write(header.array(), crcAt + StoredRecord.CRC_BYTES, 0);
    newest.sync();

    assertThatThrownBy(this::open)
        .isInstanceOf(IOException.class)
        .hasMessageContaining("has format 99")
        .hasMessageContaining("a newer version wrote it")
        .matches(UnknownFormatException::isCauseOf);
  }

  @Test
  void refusesALogWhoseAcknowledgedEndIsMissing() {
    Map.Entry<String, Integer> last = find("<payload " + LAST + ">");
    FaultyContent file = disk.file(last.getKey());
    for (int offset = last.getValue() - 69; offset < file.bytes().length; offset++) {
      if (file.bytes()[offset] != 0) {
        file.damage(offset, file.bytes()[offset]);
      }
    }

    assertThatThrownBy(this::open)
        .isInstanceOf(CorruptLogException.class)
        .hasMessageContaining("index " + (LAST - 1))
        .hasMessageContaining("after this entry")
        .hasMessageContaining("acknowledged");
  }

  @Test
  void namesTheEntryThatIsDamagedWhileTheLogIsOpen() throws IOException {
    try (SegmentLog storage = open()) {
      Map.Entry<String, Integer> place = find("<payload 5>");
      disk.file(place.getKey()).damage(place.getValue(), 1);

      assertThat(storage.entries(G, 1, LAST, 20)).isNotEmpty();
      assertThatThrownBy(() -> storage.entries(G, 5, 6, Long.MAX_VALUE))
          .isInstanceOf(CorruptLogException.class)
          .hasMessageStartingWith("group 7, index 5: disk/" + place.getKey());
      storage.write(List.of(append(entry(LAST + 1))));
    }
  }
}
