// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import io.quorate.json.format.FormatWalk;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The unsafe changes between the texts that {@link FormatWalk} prints for two releases. It follows
 * both from their roots, because the names of most classes are not stored.
 */
final class FormatComparison {
  private static final Pattern LINE =
      Pattern.compile("(service|object|sealed|enum) ?(\\S*)|\\s+(.+?)(?:: (.+?))?(?: (@\\S+))?");

  /** The types that read all JSON of another one, and give it the same digest. */
  private static final Pattern WIDER = Pattern.compile("(byte|short|int)>(long|Long|int|Integer)"
      + "|(Byte|Short|Integer)>(Long|Integer)|long>Long|double>Double|boolean>Boolean");

  /** The name of a collection keeps its bracket, because a record may have the same name. */
  private static final String BETWEEN_NAMES = "(?<=<)|[>, ]+";

  private record Member(String type, String mark) {}

  private record Block(String kind, String name, Map<String, Member> members) {}

  /** Where a value is. Some changes are safe only in some of these places. */
  private enum Use {
    KEYED_COMMAND,
    RESULT,
    OTHER
  }

  private final Map<String, Block> old;
  private final Map<String, Block> next;
  private final int oldVersion;
  private final Set<List<Object>> compared = new HashSet<>();
  private final Set<String> changes = new LinkedHashSet<>();

  private FormatComparison(String old, String next) {
    this.old = parse(old);
    this.next = parse(next);
    oldVersion = Integer.parseInt(root(this.old, "version"));
  }

  /**
   * Returns a line with the place and the repair for each unsafe change.
   *
   * @throws IllegalArgumentException if the old text is no format
   */
  static Set<String> between(String old, String next, boolean hasKeys, boolean hasClients) {
    FormatComparison all = new FormatComparison(old, next);
    if (Integer.parseInt(root(all.next, "version")) < all.oldVersion) {
      all.changes.add("The service supports a lower version than the last release, so its servers"
          + " would stop. Add withVersion(" + all.oldVersion + ").");
    }
    // Only a remote client encodes a query.
    for (String part : List.of("state", "commands", "queries").subList(0, hasClients ? 3 : 2)) {
      Use use = hasKeys && part.equals("commands") ? Use.KEYED_COMMAND : Use.OTHER;
      all.compareTypes("The " + part, root(all.old, part), root(all.next, part), use);
    }
    // The first release with events may have any, because no reader knows earlier ones.
    if (hasEvents(all.old) && hasEvents(all.next)) {
      all.compareTypes("The events", root(all.old, "events"), root(all.next, "events"), Use.OTHER);
    } else if (hasEvents(all.old)) {
      all.changes.add("The events are gone, but readers may follow them. Keep withEvents, or delete"
          + " their line from the file once nobody does.");
    }
    return all.changes;
  }

  private static boolean hasEvents(Map<String, Block> blocks) {
    Block service = blocks.get("");
    return service != null && service.members.containsKey("events");
  }

  private static Map<String, Block> parse(String text) {
    Map<String, Block> blocks = new HashMap<>();
    Block block = null;
    for (String line : text.replace("\uFEFF", "")
        .lines()
        .filter(each -> !each.matches("\\s*(#.*)?"))
        .toList()) {
      Matcher parts = LINE.matcher(line.stripTrailing());
      if (!parts.matches() || (parts.group(1) == null && block == null)) {
        throw new IllegalArgumentException("it has the line \"" + line + "\"");
      } else if (parts.group(1) != null) {
        block = new Block(parts.group(1), parts.group(2), new LinkedHashMap<>());
        blocks.put(block.name, block);
      } else if (block != null) {
        block.members.put(
            parts.group(3),
            new Member(Objects.toString(parts.group(4), ""), Objects.toString(parts.group(5), "")));
      }
    }
    return blocks;
  }

  private static String root(Map<String, Block> blocks, String name) {
    Member member = blocks.containsKey("") ? blocks.get("").members.get(name) : null;
    if (member == null) {
      throw new IllegalArgumentException("it does not name the " + name + " of the service");
    }
    return member.type;
  }

  private void compareTypes(String place, String from, String to, Use use) {
    String[] olds = from.split(BETWEEN_NAMES, -1);
    String[] nexts = to.split(BETWEEN_NAMES, -1);
    boolean isSafe = olds.length == nexts.length;
    for (int i = 0; isSafe && i < olds.length; i++) {
      Block one = olds[i].isEmpty() ? null : old.get(olds[i]);
      Block other = nexts[i].isEmpty() ? null : next.get(nexts[i]);
      if (one == null || other == null) {
        isSafe = one == null
            && other == null
            && (olds[i].equals(nexts[i])
                || WIDER.matcher(olds[i] + ">" + nexts[i]).matches());
      } else if (!one.kind.equals(other.kind)) {
        isSafe = false;
      } else if (compared.add(List.of(one.name, other.name, use))) {
        compareBlocks(one, other, use);
      }
    }
    if (!isSafe) {
      changes.add(place + " has changed from " + from + " to " + to
          + (from.equals(to) ? " of another kind" : "")
          + ", so the releases cannot read each other's JSON. Keep the old type, and add a field or"
          + " a record with " + nextMark() + ".");
    }
  }

  private void compareBlocks(Block one, Block other, Use use) {
    boolean isObject = one.kind.equals("object");
    one.members.forEach((name, was) -> {
      Member now = other.members.get(name);
      String place =
          name.equals(FormatWalk.RESULT) ? "The result of " + other.name : other.name + "." + name;
      if (now == null) {
        changes.add(place + " is gone, but logs, snapshots or clients may have it. If you have"
            + " renamed it, add @" + (one.kind.equals("sealed") ? "JsonTypeName" : "JsonProperty")
            + "(\"" + name + "\"). Otherwise keep it, or remove it in two releases as"
            + " docs/operate/upgrades.md describes, and then delete its line from the file.");
        return;
      } else if (!now.mark.equals(was.mark)) {
        changes.add(place + " had " + (was.mark.isEmpty() ? "no mark" : was.mark) + ", and has "
            + (now.mark.isEmpty() ? "none" : now.mark)
            + ". Keep the mark of a released part as it is.");
      } else if (!now.mark.isEmpty() && (was.type + ">" + now.type).matches("[a-z]+>[A-Z]\\w+")) {
        changes.add(place + " has changed from " + was.type + " to " + now.type
            + ", so an omitted 0 or false would come back as null. Keep a primitive type.");
      }
      compareTypes(place, was.type, now.type, name.equals(FormatWalk.RESULT) ? Use.RESULT : use);
    });
    other.members.forEach((name, now) -> {
      // An old client ignores a new field of a result.
      if (!one.members.containsKey(name) && !(isObject && use == Use.RESULT) && !isNew(now.mark)) {
        changes.add(other.name + "." + name
            + " is new, and the last release cannot read it. Mark it" + " with " + nextMark()
            + (now.mark.isEmpty() ? "." : " instead of " + now.mark + "."));
      }
    });
    if (isObject && use == Use.KEYED_COMMAND && !order(one, other).equals(order(other, one))) {
      changes.add(
          other.name + " has its fields in another order, so a retry with an idempotency key"
              + " counts as another command. Keep the order with @JsonPropertyOrder({\""
              + String.join("\", \"", order(one, other)) + "\"}) on the class.");
    }
  }

  private boolean isNew(String mark) {
    return mark.startsWith("@Since")
        ? Integer.parseInt(mark.replaceAll("\\D", "")) > oldVersion
        : !mark.isEmpty() && Integer.parseInt(root(next, "version")) > oldVersion;
  }

  private String nextMark() {
    return "@Since(" + (oldVersion + 1) + ")";
  }

  /** Returns the fields of a block that another one has too. */
  private static List<String> order(Block block, Block other) {
    return block.members.keySet().stream()
        .filter(name -> other.members.containsKey(name) && !name.equals(FormatWalk.RESULT))
        .toList();
  }
}
