// SPDX-License-Identifier: Apache-2.0
package io.quorate.log.files;

import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of a segment, which is one file of the log:
 * {@code 0000000000000007-9c1e4b7703d2a65f.log}.
 *
 * <p>Files are used several times. Each use has a new name, so old content can never be mistaken
 * for new content.
 *
 * @param number position of the segment in the log. No number is used twice.
 * @param life random number of this use of the file. All records of this use contain it.
 */
public record SegmentName(long number, long life) implements Comparable<SegmentName> {
  private static final Pattern PATTERN = Pattern.compile("([0-9a-f]{16})-([0-9a-f]{16})(\\..*)");
  private static final String SEGMENT = ".log";
  private static final String INDEX = ".index";

  /** Returns the segments among these files, in the order of the log. */
  public static List<SegmentName> among(List<String> fileNames) {
    return among(fileNames, SEGMENT);
  }

  private static List<SegmentName> among(List<String> fileNames, String suffix) {
    return fileNames.stream()
        .map(name -> parse(name, suffix))
        .flatMap(Optional::stream)
        .sorted()
        .toList();
  }

  /** Returns the segments whose index files are among these files. */
  public static List<SegmentName> ofIndexFiles(List<String> fileNames) {
    return among(fileNames, INDEX);
  }

  private static Optional<SegmentName> parse(String fileName, String suffix) {
    Matcher matcher = PATTERN.matcher(fileName);
    return matcher.matches() && matcher.group(3).equals(suffix)
        ? Optional.of(new SegmentName(
            Long.parseUnsignedLong(matcher.group(1), 16),
            Long.parseUnsignedLong(matcher.group(2), 16)))
        : Optional.empty();
  }

  @Override
  public int compareTo(SegmentName other) {
    return Long.compare(number, other.number);
  }

  /** Returns the name of the file. */
  @Override
  public String toString() {
    return withSuffix(SEGMENT);
  }

  /** Returns the name of the file with the exact places of the segment's entries. */
  public String indexFile() {
    return withSuffix(INDEX);
  }

  private String withSuffix(String suffix) {
    return HexFormat.of().toHexDigits(number) + "-" + HexFormat.of().toHexDigits(life) + suffix;
  }
}
