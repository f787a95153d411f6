// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import io.quorate.json.Since;
import io.quorate.json.format.mapper.DefaultValueFields;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A walk over declared types as Jackson sees them. It prints their stored format, and collects what
 * {@link TypeRules} says against them. It does not look behind a serializer of the application.
 *
 * <p>The text has a block for each class: a line with its kind and its name, and an indented line
 * for each field, permitted class or constant. Teams commit that text, so its syntax is permanent.
 * All classes of collections with the same JSON and digest have the same name in it.
 */
public final class FormatWalk {
  /** The name under which the block of a command or a query has its result. */
  public static final String RESULT = "(result)";

  private final ObjectMapper mapper;
  private final SerializationConfig config;
  private final TypeRules rules;
  private final DeclaredType root;
  private final Function<Class<?>, @Nullable JavaType> results;
  private final Map<List<Object>, String> names = new HashMap<>();
  private final Map<String, Integer> uses = new HashMap<>();
  private final List<StringBuilder> blocks = new ArrayList<>();

  /** The first path at which each problem occurs. */
  private final Map<String, String> problems = new LinkedHashMap<>();

  /** The transient collections and maps, with their paths. */
  private final List<String> transients = new ArrayList<>();

  /** Creates a walk that also follows the results of the records that have one. */
  public FormatWalk(StoredJson<?> json, Function<Class<?>, @Nullable JavaType> results) {
    mapper = json.mapper();
    config = mapper.getSerializationConfig();
    rules = new TypeRules(mapper);
    root = json.declared();
    this.results = results;
  }

  /** Returns the blocks of all classes so far. */
  public String text() {
    return String.join("", blocks);
  }

  /** Returns a line with the path and the repair for each type that cannot be stored. */
  public List<String> problems() {
    return problems.entrySet().stream()
        .map(problem -> problem.getValue() + ": " + problem.getKey())
        .toList();
  }

  /** Returns the paths of the transient collections and maps so far, which a restore empties. */
  public List<String> transients() {
    return List.copyOf(transients);
  }

  /** Walks over a type that occurs at this path, and returns its name in the text. */
  public String describe(JavaType type, String path) {
    Class<?> raw = type.getRawClass();
    BeanDescription bean = config.introspectClassAnnotations(type);
    if (isCustom(bean.getClassInfo()) || type.isTypeOrSubTypeOf(JsonNode.class)) {
      return "custom";
    } else if (type.isContainerType() && raw != byte[].class && raw != char[].class) {
      note(rules.ofContainer(type), path);
      String keys = type.isMapLikeType() ? describe(type.getKeyType(), path + "[key]") + ", " : "";
      return kindOf(type) + "<" + keys + describe(type.getContentType(), path + "[*]") + ">";
    } else if (JdkValues.isOfJdk(raw)) {
      if (note(rules.ofJdk(type), path) || type.getBindings().isEmpty()) {
        return raw.getSimpleName();
      }
      return type.getBindings().getTypeParameters().stream()
          .map(argument -> describe(argument, path))
          .collect(Collectors.joining(", ", raw.getSimpleName() + "<", ">"));
    } else if (config
            .getAnnotationIntrospector()
            .findPolymorphicTypeInfo(config, bean.getClassInfo())
        != null) {
      return define("sealed", type, path, block -> addClasses(bean, path, block));
    }
    return describeClass(type, path);
  }

  /** A bag is written like a list, but its order is no part of the digest. */
  private static String kindOf(JavaType container) {
    if (container.isMapLikeType()) {
      return "Map";
    }
    boolean isBag =
        container.hasRawClass(Collection.class) || container.isTypeOrSubTypeOf(PriorityQueue.class);
    return isBag ? "Bag" : container.isTypeOrSubTypeOf(Set.class) ? "Set" : "List";
  }

  private String describeClass(JavaType type, String path) {
    return type.isEnumType()
        ? define("enum", type, path, block -> addConstants(type.getRawClass(), block))
        : define("object", type, path, block -> addFields(config.introspect(type), path, block));
  }

  private String define(String kind, JavaType type, String path, Consumer<StringBuilder> members) {
    String name = names.get(List.of(kind, type));
    if (name == null) {
      String simple = type.getRawClass().getSimpleName();
      int use = uses.merge(simple, 1, Integer::sum);
      name = use == 1 ? simple : simple + "#" + use;
      names.put(List.of(kind, type), name);
      StringBuilder block = new StringBuilder("\n" + kind + " " + name + "\n");
      blocks.add(block);
      try {
        members.accept(block);
      } catch (IllegalArgumentException e) {
        note(e.getMessage(), path);
      }
    }
    return name;
  }

  private void addClasses(BeanDescription base, String path, StringBuilder block) {
    List<NamedType> all = new ArrayList<>(
        mapper.getSubtypeResolver().collectAndResolveSubtypesByClass(config, base.getClassInfo()));
    all.sort(Comparator.comparing(FormatWalk::nameOf));
    for (NamedType named : all) {
      Class<?> raw = named.getType();
      JavaType type = DeclaredType.specialized(mapper, base.getType(), raw);
      if (base.getBeanClass().isAssignableFrom(raw) && (!type.isAbstract() || raw.isEnum())) {
        String content = isCustom(config.introspectClassAnnotations(type).getClassInfo())
            ? "custom"
            : describeClass(type, path + "(" + raw.getSimpleName() + ")");
        add(block, nameOf(named) + ": " + content, raw.getAnnotation(Since.class));
      }
    }
  }

  private static String nameOf(NamedType named) {
    return named.hasName() ? named.getName() : named.getType().getSimpleName();
  }

  private void addConstants(Class<?> type, StringBuilder block) {
    for (Field field : type.getFields()) {
      try {
        if (field.isEnumConstant() && field.trySetAccessible()) {
          String json = mapper.writeValueAsString(Reflection.read(field, null));
          add(block, json.replace("\"", ""), field.getAnnotation(Since.class));
        }
      } catch (JsonProcessingException e) {
        throw new IllegalArgumentException(e.getOriginalMessage(), e);
      }
    }
  }

  private void addFields(BeanDescription bean, String path, StringBuilder block) {
    note(rules.ofClass(bean), path);
    AnnotatedMember value = bean.findJsonValueAccessor();
    if (value != null) {
      add(block, "(value): " + describe(value.getType(), path), null);
      return;
    }
    for (BeanPropertyDefinition property : bean.findProperties()) {
      AnnotatedMember member = property.getAccessor();
      if (member != null) {
        String place = path + "." + property.getInternalName();
        boolean isOpaque = (isCustom(member) && !onlyNamesContainer(member))
            || member.hasAnnotation(JsonTypeInfo.class);
        note(isOpaque ? null : rules.ofProperty(bean, property, root), place);
        Since since = member.getAnnotation(Since.class);
        String line =
            property.getName() + ": " + (isOpaque ? "custom" : describe(member.getType(), place));
        add(
            block,
            since == null && DefaultValueFields.isMarked(member) ? line + " @OmitIfUnused" : line,
            since);
      }
    }
    addTransients(bean, path);
    JavaType result = results.apply(bean.getBeanClass());
    if (result != null) {
      add(
          block,
          RESULT + ": "
              + describe(result, "the result of " + bean.getBeanClass().getSimpleName()),
          null);
    }
  }

  private void addTransients(BeanDescription bean, String path) {
    List<String> stored = bean.findProperties().stream()
        .filter(BeanPropertyDefinition::couldSerialize)
        .map(BeanPropertyDefinition::getInternalName)
        .toList();
    for (Field field : Reflection.instanceFields(bean.getBeanClass())) {
      Class<?> type = field.getType();
      if (Modifier.isTransient(field.getModifiers())
          && (Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type))
          && !stored.contains(field.getName())) {
        transients.add(path + "." + field.getName());
      }
    }
  }

  private static void add(StringBuilder block, String member, @Nullable Since since) {
    block.append("  " + member + (since == null ? "\n" : " @Since(" + since.value() + ")\n"));
  }

  private static boolean isCustom(Annotated element) {
    return element.hasAnnotation(JsonSerialize.class)
        || element.hasAnnotation(JsonDeserialize.class);
  }

  /** Returns whether the annotations only choose the class of a collection or a map. */
  private static boolean onlyNamesContainer(AnnotatedMember member) {
    JsonDeserialize how = member.getAnnotation(JsonDeserialize.class);
    return member.getType().isContainerType()
        && !member.hasAnnotation(JsonSerialize.class)
        && Stream.of(how.keyAs(), how.contentAs()).allMatch(Void.class::equals)
        && Stream.of(
                how.using(),
                how.keyUsing(),
                how.contentUsing(),
                how.converter(),
                how.contentConverter())
            .allMatch(each -> each.getSimpleName().equals("None"));
  }

  private boolean note(@Nullable String problem, String path) {
    if (problem != null) {
      problems.putIfAbsent(problem, path);
    }
    return problem != null;
  }
}
