// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.syntax;

import io.quorate.model.EntryId;
import io.quorate.model.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** All kinds of words in the scenario language. */
public final class ValueKinds {
  private static final Pattern NAME_FORM = Pattern.compile("[a-z][a-z0-9-]*");
  private static final Pattern DURATION_FORM = Pattern.compile("(\\d+)(ms|s)");
  private static final Pattern RANGE_FORM = Pattern.compile("(\\d*)(\\.\\.)?(\\d*)");
  private static final Pattern REPEATED_FORM = Pattern.compile("([0-9.]+)(?:x(\\d+))?");
  private static final int LONGEST_LOG = 100_000;

  /** Name of a node that the line declares. */
  public static final Value<NodeId> NAME = Value.of("a node name", ValueKinds::name);

  /** Name of a node, or {@code leader}. */
  public static final Value<NodeRef> NODE = Value.of(
      "a node name or 'leader'",
      word -> NAME_FORM.matcher(word).matches() ? new NodeRef(word) : null);

  /** One node, or several of which any may match: {@code n1|n2}. */
  public static final Value<List<NodeRef>> NODE_CHOICE =
      Value.of("a node name or 'leader'", word -> list(word, "\\|", NODE));

  /** Like {@link #NODE_CHOICE}, but {@code none} may stand for no node. */
  public static final Value<List<NodeRef>> NODE_OR_NONE =
      Value.of("a node name, 'leader' or none", word -> list(word, "\\|", NODE));

  /** List of names. It may be empty. */
  public static final Value<List<NodeId>> NAMES =
      Value.of("a list of node names such as n1,n2", word -> list(word, ",", NAME));

  /** List of nodes. It may be empty. */
  public static final Value<List<NodeRef>> NODES =
      Value.of("a list of node names such as n1,n2", word -> list(word, ",", NODE));

  /** One or several links: {@code n1->*}. */
  public static final Value<LinkRef> LINK =
      Value.of("a link such as n1->n2, n1->* or *->*", ValueKinds::link);

  /** Link between two nodes. */
  public static final Value<LinkRef> ONE_LINK = Value.of("a link such as n1->n2", word -> {
    LinkRef link = link(word);
    return link == null || link.from() == null || link.to() == null ? null : link;
  });

  public static final Value<Long> NUMBER =
      Value.of("a number", word -> word.matches("\\d+") ? Long.valueOf(word) : null);

  /** Number from 1. */
  public static final Value<Integer> COUNT = Value.of(
      "a number from 1", word -> word.matches("0*[1-9]\\d*") ? Integer.valueOf(word) : null);

  /** Number or range. */
  public static final Value<Range> RANGE =
      Value.of("a number or a range such as 5..9, 5.. or ..9", ValueKinds::range);

  /** Duration, parsed into nanoseconds. */
  public static final Value<Long> DURATION =
      Value.of("a duration such as 150ms or 2s", ValueKinds::duration);

  /** Index and term of an entry. */
  public static final Value<EntryId> ID =
      Value.of("index/term such as 7/3", word -> pair(word, NUMBER, EntryId::new));

  /** Index and term of an entry, each of which may be a range. */
  public static final Value<IdRange> ID_RANGE = Value.of(
      "index/term such as 7/3, either of which may be a range",
      word -> pair(word, RANGE, IdRange::new));

  /** List of terms. It may be empty. */
  public static final Value<List<Long>> TERMS =
      Value.of("a list of terms such as 1,1,4x3", word -> repeated(word, NUMBER));

  /** List of terms, each of which may be a range. The list may be empty. */
  public static final Value<List<Range>> TERM_RANGES =
      Value.of("a list of terms such as 1,1,4x3", word -> repeated(word, RANGE));

  /** Indexes of several nodes: {@code a:9,b:7}. */
  public static final Value<Map<NodeId, Long>> INDEXES =
      Value.of("a list such as a:9,b:7", ValueKinds::indexes);

  public static final Value<Boolean> ON_OFF = Value.of(
      "on or off", word -> word.equals("on") ? Boolean.TRUE : word.equals("off") ? false : null);

  /** Name of a read or of a session. */
  public static final Value<String> LABEL =
      Value.of("a name", word -> word.matches("[A-Za-z0-9][A-Za-z0-9_.-]*") ? word : null);

  private ValueKinds() {}

  /** Returns a kind that accepts one of the given words, or several: {@code follower|learner}. */
  public static Value<Set<String>> choice(String... words) {
    Set<String> known = Set.of(words);
    return Value.of(String.join(" or ", words), word -> {
      Set<String> chosen = Set.of(word.split("\\|", -1));
      return known.containsAll(chosen) ? chosen : null;
    });
  }

  private static @Nullable NodeId name(String word) {
    // The words "leader" and "none" have a meaning of their own, so no node can have such a name.
    boolean reserved = word.equals(NodeRef.LEADER) || word.equals("none");
    return !reserved && NAME_FORM.matcher(word).matches() ? NodeId.of(word) : null;
  }

  private static @Nullable LinkRef link(String word) {
    int arrow = word.indexOf("->");
    if (arrow < 0) {
      return null;
    }
    String from = word.substring(0, arrow);
    String to = word.substring(arrow + 2);
    NodeRef fromNode = NODE.parse(from);
    NodeRef toNode = NODE.parse(to);
    boolean legal = (fromNode != null || from.equals("*")) && (toNode != null || to.equals("*"));
    return legal ? new LinkRef(fromNode, toNode) : null;
  }

  private static @Nullable Range range(String word) {
    Matcher matcher = RANGE_FORM.matcher(word);
    if (!matcher.matches() || word.equals("..")) {
      return null;
    }
    if (matcher.group(2) == null) {
      long number = Long.parseLong(word);
      return new Range(number, number);
    }
    return new Range(
        matcher.group(1).isEmpty() ? 0 : Long.parseLong(matcher.group(1)),
        matcher.group(3).isEmpty() ? Long.MAX_VALUE : Long.parseLong(matcher.group(3)));
  }

  private static @Nullable Long duration(String word) {
    Matcher matcher = DURATION_FORM.matcher(word);
    if (!matcher.matches()) {
      return null;
    }
    long number = Long.parseLong(matcher.group(1));
    return Math.multiplyExact(number, matcher.group(2).equals("s") ? 1_000_000_000L : 1_000_000L);
  }

  private static <T, R> @Nullable R pair(String word, Value<T> part, BiFunction<T, T, R> pair) {
    int slash = word.indexOf('/');
    if (slash < 0) {
      return null;
    }
    T first = part.parse(word.substring(0, slash));
    T second = part.parse(word.substring(slash + 1));
    return first == null || second == null ? null : pair.apply(first, second);
  }

  private static <T> @Nullable List<T> list(String word, String separator, Value<T> element) {
    return list(word, separator, text -> {
      T value = element.parse(text);
      return value == null ? null : List.of(value);
    });
  }

  private static <T> @Nullable List<T> repeated(String word, Value<T> element) {
    return list(word, ",", text -> {
      Matcher matcher = REPEATED_FORM.matcher(text);
      T value = matcher.matches() ? element.parse(matcher.group(1)) : null;
      if (value == null) {
        return null;
      }
      int times = matcher.group(2) == null ? 1 : Integer.parseInt(matcher.group(2));
      return times > LONGEST_LOG ? null : Collections.nCopies(times, value);
    });
  }

  private static <T> @Nullable List<T> list(
      String word, String separator, Function<String, @Nullable List<T>> element) {
    List<T> elements = new ArrayList<>();
    if (word.isEmpty()) {
      return elements;
    }
    for (String text : word.split(separator, -1)) {
      List<T> values = element.apply(text);
      if (values == null) {
        return null;
      }
      elements.addAll(values);
    }
    return elements;
  }

  private static @Nullable Map<NodeId, Long> indexes(String word) {
    Map<NodeId, Long> indexes = new TreeMap<>();
    if (word.isEmpty()) {
      return indexes;
    }
    for (String text : word.split(",", -1)) {
      int colon = text.indexOf(':');
      NodeId node = colon < 0 ? null : NAME.parse(text.substring(0, colon));
      Long index = colon < 0 ? null : NUMBER.parse(text.substring(colon + 1));
      if (node == null || index == null || indexes.put(node, index) != null) {
        return null;
      }
    }
    return indexes;
  }
}
