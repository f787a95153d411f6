// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import kotlin.Metadata;

/** Draws states in which objects occur twice, and judges them by the words of the manual. */
@SuppressWarnings("NonApiType")
final class SharedStates {
  enum Verdict {
    SILENT,
    WARNED,
    REFUSED
  }

  sealed interface Part {}

  record Text(String text) implements Part {}

  record Row(List<Part> parts) implements Part {}

  record Table(Map<String, Part> parts) implements Part {}

  record Bag(HashSet<Part> parts) implements Part {}

  record Maybe(Optional<Part> part) implements Part {}

  static final class Fixed implements Part {
    private List<Part> parts;

    private Fixed() {}

    Fixed(List<Part> parts) {
      this.parts = parts;
    }
  }

  static final class Bean implements Part {
    private List<Part> parts;

    Bean with(List<Part> parts) {
      this.parts = parts;
      return this;
    }
  }

  /** What Kotlin compiles for {@code data class Data(var parts: List<Part> = listOf())}. */
  @Metadata
  static final class Data implements Part {
    private List<Part> parts = List.of();

    List<Part> component1() {
      return parts;
    }

    Data copy(List<Part> parts) {
      Data copy = new Data();
      copy.parts = parts;
      return copy;
    }
  }

  private final Random random;
  private final List<Part> earlierParts = new ArrayList<>();
  private final List<List<Part>> earlierLists = new ArrayList<>();

  SharedStates(long seed) {
    random = new Random(new Random(seed).nextLong());
  }

  Part draw(int depth) {
    if (!earlierParts.isEmpty() && random.nextInt(7) == 0) {
      return earlierParts.get(random.nextInt(earlierParts.size()));
    } else if (depth == 0) {
      return new Text("text " + random.nextInt(3));
    }
    Part part = switch (random.nextInt(7)) {
      case 0 -> new Row(list(depth));
      case 1 -> new Fixed(list(depth));
      case 2 -> new Bean().with(list(depth));
      case 3 -> new Data().copy(list(depth));
      case 4 -> new Bag(new HashSet<>(list(depth)));
      case 5 -> new Maybe(Optional.of(draw(depth - 1)));
      default -> {
        Map<String, Part> parts = new LinkedHashMap<>();
        list(depth).forEach(each -> parts.put("secret " + parts.size(), each));
        yield new Table(parts);
      }
    };
    earlierParts.add(part);
    return part;
  }

  private List<Part> list(int depth) {
    if (!earlierLists.isEmpty() && random.nextInt(14) == 0) {
      return earlierLists.get(random.nextInt(earlierLists.size()));
    }
    List<Part> parts = new ArrayList<>();
    for (int left = 1 + random.nextInt(2); left > 0; left--) {
      parts.add(draw(depth - 1));
    }
    List<Part> list = random.nextInt(3) == 0 ? List.copyOf(parts) : parts;
    earlierLists.add(list);
    return list;
  }

  /** Judges a state by all paths from its root. */
  static Verdict judge(Part root) {
    List<List<Object>> paths = new ArrayList<>();
    collect(List.of(root), paths);
    IdentityHashMap<Object, Integer> counts = new IdentityHashMap<>();
    IdentityHashMap<Object, Integer> asProperty = new IdentityHashMap<>();
    for (List<Object> path : paths) {
      counts.merge(last(path), 1, Integer::sum);
      if (last(path) instanceof Data data) {
        asProperty.merge(data.parts, 1, Integer::sum);
      }
    }
    Set<Object> sharedValues = Collections.newSetFromMap(new IdentityHashMap<>());
    for (Object each : counts.keySet()) {
      boolean isValue = each instanceof Part && !(each instanceof Bean);
      if (isValue && counts.get(each) > 1) {
        sharedValues.add(each);
      }
    }
    Verdict verdict = Verdict.SILENT;
    for (List<Object> path : paths) {
      if (isMutable(last(path)) && counts.get(last(path)) > 1) {
        boolean isInCopy = path.subList(0, path.size() - 1).stream()
            .anyMatch(each -> each instanceof Data data && asProperty.get(data.parts) > 1);
        if (!isInCopy && path.stream().noneMatch(sharedValues::contains)) {
          return Verdict.REFUSED;
        }
        verdict = Verdict.WARNED;
      }
    }
    return verdict;
  }

  private static Object last(List<Object> path) {
    return path.getLast();
  }

  private static boolean isMutable(Object value) {
    return Set.of(ArrayList.class, HashSet.class, LinkedHashMap.class).contains(value.getClass())
        || (value instanceof Part && !(value instanceof Record));
  }

  private static void collect(List<Object> path, List<List<Object>> paths) {
    paths.add(path);
    for (Object child : childrenOf(last(path))) {
      List<Object> longer = new ArrayList<>(path);
      longer.add(child);
      collect(longer, paths);
    }
  }

  private static Collection<?> childrenOf(Object value) {
    if (value instanceof Row row) {
      return List.of(row.parts);
    } else if (value instanceof Table table) {
      return List.of(table.parts);
    } else if (value instanceof Bag bag) {
      return List.of(bag.parts);
    } else if (value instanceof Maybe maybe) {
      return maybe.part.stream().toList();
    } else if (value instanceof Fixed fixed) {
      return List.of(fixed.parts);
    } else if (value instanceof Bean bean) {
      return List.of(bean.parts);
    } else if (value instanceof Data data) {
      return List.of(data.parts);
    } else if (value instanceof Map<?, ?> map) {
      return map.values();
    }
    return value instanceof Collection<?> elements ? elements : List.of();
  }
}
