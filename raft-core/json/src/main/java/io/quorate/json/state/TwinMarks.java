// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.state;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.quorate.json.format.DeclaredType;
import io.quorate.json.format.PathWalk;
import io.quorate.json.format.Reading;
import java.io.BufferedInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PushbackInputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Twins} in a snapshot. The state's JSON object begins with a member for each group,
 * such as {@code "@twins:9e37,79b9":null}, which has the hashes of the paths to its twins. A
 * release without twins ignores these members, because their values are null.
 */
final class TwinMarks {
  private static final String START = "\"@twins:";
  private static final String END = "\":null,";

  private final Collection<List<Long>> groups;

  private TwinMarks(Collection<List<Long>> groups) {
    this.groups = groups;
  }

  /** Returns the marks of a state. */
  static TwinMarks of(
      DeclaredType type,
      Object state,
      Reading reading,
      Function<Object, Twins.@Nullable Group> groupOf) {
    Map<Twins.Group, List<Long>> groups = new LinkedHashMap<>();
    PathWalk.forEach(type, state, reading, (part, path) -> {
      Object node = Twins.nodeOf(part);
      Twins.Group group = node == null ? null : groupOf.apply(node);
      if (group != null) {
        groups.computeIfAbsent(group, _ -> new ArrayList<>(2)).add(path);
      }
    });
    groups.values().removeIf(paths -> paths.size() < 2);
    return new TwinMarks(groups.values());
  }

  /** Returns a stream for the JSON of the state that adds these marks. */
  OutputStream addTo(OutputStream snapshot) {
    return new FilterOutputStream(snapshot) {
      private boolean hasBegun;

      @Override
      public void write(int next) throws IOException {
        write(new byte[] {(byte) next}, 0, 1);
      }

      @Override
      public void write(byte[] json, int from, int length) throws IOException {
        int brace = !hasBegun && length > 0 && json[from] == '{' ? 1 : 0;
        hasBegun |= length > 0;
        if (brace > 0) {
          out.write('{');
          for (List<Long> paths : groups) {
            out.write(paths.stream()
                .map(Long::toHexString)
                .collect(Collectors.joining(",", START, END))
                .getBytes(US_ASCII));
          }
        }
        out.write(json, from + brace, length - brace);
      }
    };
  }

  /**
   * Reads the marks of a snapshot, and returns its JSON without them. The reader of that JSON
   * notices a damaged snapshot.
   *
   * @param groups gets the group of each path
   */
  static InputStream read(InputStream snapshot, Map<Long, Twins.Group> groups) throws IOException {
    var in = new PushbackInputStream(new BufferedInputStream(snapshot), 1 + START.length());
    if (!skip(in, "{")) {
      return in;
    }
    while (skip(in, START)) {
      Twins.Group group = new Twins.Group();
      int next;
      do {
        long path = 0;
        for (next = in.read(); Character.digit(next, 16) >= 0; next = in.read()) {
          path = path << 4 | Character.digit(next, 16);
        }
        groups.put(path, group);
      } while (next == ',');
      var _ = skip(in, END.substring(1));
    }
    in.unread('{');
    return in;
  }

  /** Skips a text if it comes next, and returns whether it did. */
  private static boolean skip(PushbackInputStream in, String text) throws IOException {
    byte[] found = in.readNBytes(text.length());
    boolean isThere = Arrays.equals(found, text.getBytes(US_ASCII));
    if (!isThere) {
      in.unread(found);
    }
    return isThere;
  }

  /** Makes twins of the objects that the marks have named. */
  static void apply(Map<Long, Twins.Group> groups, DeclaredType type, Object state, Twins twins) {
    if (!groups.isEmpty()) {
      PathWalk.forEach(type, state, Reading.DIRECT, (part, path) -> {
        Twins.Group group = groups.get(path);
        Object node = group == null ? null : Twins.nodeOf(part);
        if (group != null && node != null) {
          twins.join(node, group);
        }
      });
    }
  }
}
