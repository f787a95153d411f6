// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.model.AccessModifier;
import japicmp.model.JApiBehavior;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiCompatibilityChangeType;
import japicmp.model.JApiField;
import japicmp.model.JApiParameter;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javassist.CtField;

/**
 * Finds the changes of a module that break a program, as a binary or as a source. japicmp finds
 * most of them. The rules here add what breaks record patterns, switches without a default,
 * implementations of interfaces, inlined constants and modules.
 */
final class ApiComparison {
  private final SortedSet<String> breaks = new TreeSet<>();

  private ApiComparison() {}

  /** Returns a line for each break. */
  static SortedSet<String> breaks(Api before, Api after) {
    ApiComparison comparison = new ApiComparison();
    for (String declaration : before.declarations()) {
      if (!after.declarations().contains(declaration)) {
        comparison.add("module-info", "lacks \"" + declaration + "\"");
      }
    }
    List<Class<?>> types = before.types();
    for (Class<?> type : types) {
      after.find(type.getName()).ifPresent(now -> comparison.compare(type, now));
    }
    Set<String> names = types.stream().map(Class::getName).collect(toSet());
    for (JApiClass type : runJapicmp(before, after)) {
      if (names.contains(type.getFullyQualifiedName())) {
        comparison.collect(type);
      }
    }
    return comparison.breaks;
  }

  private static List<JApiClass> runJapicmp(Api before, Api after) {
    JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
    options.setAccessModifier(AccessModifier.PROTECTED);
    // Classes of the starter that are not public extend types of optional libraries.
    options
        .getIgnoreMissingClasses()
        .setIgnoreMissingClassRegularExpression(
            List.of(Pattern.compile("(org\\.springframework\\.web|jakarta\\.servlet)\\..*")));
    options.setClassPathMode(JarArchiveComparatorOptions.ClassPathMode.TWO_SEPARATE_CLASSPATHS);
    options.setOldClassPath(
        before.jars().classPath().stream().map(Path::toString).toList());
    options.setNewClassPath(
        after.jars().classPath().stream().map(Path::toString).toList());
    return new JarArchiveComparator(options)
        .compare(
            new JApiCmpArchive(before.jar().toFile(), before.jars().name()),
            new JApiCmpArchive(after.jar().toFile(), after.jars().name()));
  }

  private void collect(JApiClass type) {
    String name = type.getFullyQualifiedName();
    collect(name, type);
    if (type.getNewClass().isEmpty()) {
      return; // The members of a removed type would only lengthen the list.
    }
    collect(name, type.getSuperclass());
    type.getInterfaces().forEach(parent -> collect(name, parent));
    // japicmp also reports the removal of a constructor that only its own package could call.
    type.getConstructors().stream()
        .filter(each -> each.getOldConstructor()
            .map(old -> Api.isVisible(old.getModifiers()))
            .orElse(true))
        .forEach(each -> collect(name + parameters(each), each));
    type.getMethods()
        .forEach(each -> collect(name + "." + each.getName() + parameters(each), each));
    for (JApiField field : type.getFields()) {
      collect(name + "." + field.getName(), field);
      Optional<Object> was = field
          .getOldFieldOptional()
          .filter(old -> Api.isVisible(old.getModifiers()))
          .map(CtField::getConstantValue);
      Optional<Object> is = field.getNewFieldOptional().map(CtField::getConstantValue);
      if (was.isPresent() && field.getNewFieldOptional().isPresent() && !was.equals(is)) {
        add(
            name + "." + field.getName(),
            "the constant was " + was.get() + ", and is " + is.orElse("not a constant"));
      }
    }
  }

  private void collect(String place, JApiCompatibility element) {
    element.getCompatibilityChanges().stream()
        .filter(change -> !change.isBinaryCompatible() || !change.isSourceCompatible())
        // Implementations of a method keep working if it gets a default (JLS 13.5.7).
        .filter(
            change -> change.getType() != JApiCompatibilityChangeType.METHOD_ABSTRACT_NOW_DEFAULT)
        .forEach(change -> add(place, change.getType().name()));
  }

  private static String parameters(JApiBehavior behavior) {
    return behavior.getParameters().stream()
        .map(JApiParameter::getType)
        .collect(joining(", ", "(", ")"));
  }

  private void compare(Class<?> before, Class<?> after) {
    String name = before.getName();
    Map<String, String> now = genericTypes(after);
    genericTypes(before).forEach((member, was) -> {
      if (!was.equals(now.getOrDefault(member, was))) {
        add(name + member, "the generic type was " + was + ", and is " + now.get(member));
      }
    });
    if (before.isRecord()) {
      requireEqual(name, "components of the record", components(before), components(after));
    } else if (before.isEnum()) {
      requireEqual(name, "constants of the enum", constants(before), constants(after));
    } else {
      compareSubtyping(name, before, after);
    }
  }

  private void compareSubtyping(String name, Class<?> before, Class<?> after) {
    Set<String> known = abstractMethods(before);
    abstractMethods(after).stream()
        .filter(method -> !known.contains(method))
        .forEach(method -> add(name + "." + method, "new abstract method"));
    if (after.isSealed() && !before.isSealed() && !Modifier.isFinal(before.getModifiers())) {
      add(name, "now sealed");
    }
    if (before.isSealed() && Modifier.isAbstract(before.getModifiers())) {
      if (!after.isSealed()) {
        add(name, "no longer sealed");
      }
      subtypes(after).stream()
          .filter(subtype -> !subtypes(before).contains(subtype))
          .forEach(subtype -> add(name, "new permitted subtype " + subtype));
    }
  }

  private void requireEqual(String type, String what, List<String> before, List<String> after) {
    if (!before.equals(after)) {
      add(type, "the " + what + " were " + before + ", and are " + after);
    }
  }

  /** Returns the generic types of members and supertypes, of which japicmp misses some changes. */
  private static Map<String, String> genericTypes(Class<?> type) {
    Map<String, String> types = new TreeMap<>();
    Stream.concat(
            Stream.ofNullable(type.getGenericSuperclass()),
            Arrays.stream(type.getGenericInterfaces()))
        .map(Type::getTypeName)
        .forEach(parent -> types.put(" as " + parent.replaceAll("<.*", ""), parent));
    for (Field field : type.getDeclaredFields()) {
      if (Api.isVisible(field.getModifiers())) {
        types.put("." + field.getName(), field.getGenericType().getTypeName());
      }
    }
    Stream.<Executable>concat(
            Arrays.stream(type.getDeclaredMethods()), Arrays.stream(type.getDeclaredConstructors()))
        .filter(member -> Api.isVisible(member.getModifiers()) && !member.isSynthetic())
        .forEach(member -> types.put(
            "." + signature(member),
            names(member.getGenericParameterTypes())
                + (member instanceof Method method
                    ? " " + method.getGenericReturnType().getTypeName()
                    : "")));
    return types;
  }

  private static String names(Type[] types) {
    return Arrays.stream(types).map(Type::getTypeName).collect(joining(", ", "(", ")"));
  }

  private static List<String> components(Class<?> type) {
    return type.isRecord()
        ? Arrays.stream(type.getRecordComponents())
            .map(RecordComponent::getName)
            .toList()
        : List.of();
  }

  private static List<String> constants(Class<?> type) {
    return Arrays.stream(type.getDeclaredFields())
        .filter(Field::isEnumConstant)
        .map(Field::getName)
        .toList();
  }

  private static List<String> subtypes(Class<?> type) {
    return type.isSealed()
        ? Arrays.stream(type.getPermittedSubclasses()).map(Class::getName).toList()
        : List.of();
  }

  /** Returns the methods that an implementation must have, also the inherited ones. */
  private static Set<String> abstractMethods(Class<?> type) {
    if (!Modifier.isAbstract(type.getModifiers())) {
      return Set.of();
    }
    Set<String> methods = new TreeSet<>();
    Stream.concat(Arrays.stream(type.getMethods()), Arrays.stream(type.getDeclaredMethods()))
        .filter(method -> Modifier.isAbstract(method.getModifiers()))
        .filter(method -> !type.isSealed() || Api.isVisible(method.getModifiers()))
        .forEach(method -> methods.add(signature(method)));
    return methods;
  }

  private static String signature(Executable member) {
    return member.getName() + names(member.getParameterTypes());
  }

  private void add(String place, String problem) {
    breaks.add(place + ": " + problem);
  }
}
