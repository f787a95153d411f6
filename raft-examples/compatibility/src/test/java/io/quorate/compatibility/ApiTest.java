// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility;

import static java.util.stream.Collectors.toSet;
import static javax.lang.model.element.Modifier.PROTECTED;
import static javax.lang.model.element.Modifier.PUBLIC;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.util.JavacTask;
import io.quorate.fixtures.DocumentedNames;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleDescriptor.Exports;
import java.lang.module.ModuleFinder;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.Elements;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;

/**
 * A type or a member of the last release ends only as {@link DocumentedNames} allows. A member with
 * another signature counts as removed.
 */
class ApiTest {
  /** Removed declarations whose names the manual has shown only for something else. */
  private static final Set<String> NAMESAKES = Set.of();

  private final Set<String> removed = new TreeSet<>();
  private final Elements today = elementsOf(Jars.today());
  private int compared;

  @Test
  void documentedNamesStayOrHaveAnUpgradeStep() throws Exception {
    DocumentedNames names = DocumentedNames.ofLastRelease();
    // The jars of a release do not include Spring.
    Elements release = elementsOf(Jars.lastRelease().before(Jars.today()));
    Jars.lastRelease().classPath().stream()
        .filter(jar -> jar.getFileName().toString().matches("(raft|quorate-spring)-.*"))
        .flatMap(ApiTest::exportsOf)
        .flatMap(name -> release.getPackageElement(name).getEnclosedElements().stream())
        .filter(ApiTest::isApi)
        .forEach(type -> compare((TypeElement) type, names));

    assertThat(compared).as("compared members").isGreaterThan(1_000);
    removed.removeAll(NAMESAKES);
    assertThat(removed)
        .as("removed without an upgrade step; see docs/contribute/compatibility.md")
        .isEmpty();
  }

  private void compare(TypeElement type, DocumentedNames names) {
    TypeElement now = today.getTypeElement(type.getQualifiedName());
    if (now == null || !isApi(now)) {
      if (!names.mayRemove(type.getSimpleName().toString())) {
        removed.add(type.toString());
      }
      return;
    }
    Set<String> kept = today.getAllMembers(now).stream()
        .filter(ApiTest::isApi)
        .map(ApiTest::signatureOf)
        .collect(toSet());
    for (Element member :
        type.getEnclosedElements().stream().filter(ApiTest::isApi).toList()) {
      compared++;
      Element named = member.getKind() == ElementKind.CONSTRUCTOR ? type : member;
      if (member instanceof TypeElement nested) {
        compare(nested, names);
      } else if (!kept.contains(signatureOf(member))
          && !names.mayRemove(named.getSimpleName().toString())) {
        removed.add(type + "#" + member);
      }
    }
  }

  /** Leaves out annotations, so that a change of nullness is no removal. */
  private static String signatureOf(Element member) {
    return (member.getSimpleName() + " " + member.asType()).replaceAll("@[\\w.]+ ", "");
  }

  private static boolean isApi(Element element) {
    return (element.getModifiers().contains(PUBLIC) || element.getModifiers().contains(PROTECTED))
        && element.getKind() != ElementKind.RECORD_COMPONENT // Its accessor stands for it.
        && element.getAnnotationMirrors().stream()
            .noneMatch(mark -> mark.toString().endsWith(".Internal"));
  }

  private static Stream<String> exportsOf(Path jar) {
    ModuleDescriptor module = ModuleFinder.of(jar).findAll().iterator().next().descriptor();
    return module.isAutomatic()
        ? module.packages().stream()
        : module.exports().stream().filter(export -> !export.isQualified()).map(Exports::source);
  }

  /** Uses the compiler, because reflection does not see {@code @Internal}. */
  private static Elements elementsOf(Jars jars) {
    List<String> options = List.of("-proc:none", "-cp", jars.asOption());
    return ((JavacTask)
            ToolProvider.getSystemJavaCompiler().getTask(null, null, null, options, null, null))
        .getElements();
  }
}
