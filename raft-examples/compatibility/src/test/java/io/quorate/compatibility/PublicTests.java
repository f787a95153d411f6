// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import javassist.ClassPool;
import javassist.CtBehavior;
import javassist.CtClass;
import javassist.CtMember;
import javassist.CtMethod;
import javassist.Modifier;
import javassist.NotFoundException;
import javassist.bytecode.AnnotationsAttribute;
import javassist.bytecode.BadBytecode;
import javassist.bytecode.annotation.Annotation;

/**
 * Finds the test methods that use the API, and nothing else of Quorate. It follows the bytecode of
 * a method through the test's own classes: the calls and lambdas, and all that a framework may
 * call. It does not see reflection.
 */
final class PublicTests {
  private static final Set<String> TEST_ANNOTATIONS = Set.of(
      "org.junit.jupiter.api.Test",
      "org.junit.jupiter.api.RepeatedTest",
      "org.junit.jupiter.api.TestFactory",
      "org.junit.jupiter.params.ParameterizedTest",
      "net.jqwik.api.Example",
      "net.jqwik.api.Property");

  /** This class is no API, but it only finds free ports, for almost every test with a socket. */
  private static final String PORTS = "io.quorate.transport.netty.loopback.LoopbackPorts";

  /** This method is no API either, but tests give it the words that a shell gives to the tool. */
  private static final String TOOL = "io.quorate.cli.Quorate#commandLine";

  /** This helper of the tests reads the bytecode of all classes, so it uses more than the API. */
  private static final String BYTECODE_READER = "io.quorate.fixtures.HelpingCalls";

  private final ClassPool pool = new ClassPool(null);
  private final Set<String> api;
  private final Set<String> own = new TreeSet<>();

  /**
   * Reads a directory of compiled tests.
   *
   * @param jars the class path against which they are compiled
   * @param api names of the types that a program can use
   */
  PublicTests(Path classes, Jars jars, Set<String> api) throws IOException, NotFoundException {
    this.api = api;
    pool.appendPathList(jars.with(classes).asOption());
    pool.appendSystemPath();
    try (Stream<Path> files = Files.walk(classes)) {
      files
          .map(file -> classes.relativize(file).toString())
          .filter(name -> name.endsWith(".class"))
          .forEach(name -> own.add(name.replaceFirst("\\.class$", "").replaceAll("[/\\\\]", ".")));
    }
  }

  /** Returns the tests as {@code CLASS#METHOD}, from the classes that Maven would run. */
  Set<String> select() throws NotFoundException, BadBytecode {
    Set<String> selected = new TreeSet<>();
    for (String name : own) {
      CtClass type = pool.get(name);
      if (runs(type)) {
        for (CtMethod method : type.getMethods()) {
          if (isTest(method) && new Walk(method).staysInApi(type)) {
            selected.add(name + "#" + method.getName());
          }
        }
      }
    }
    return selected;
  }

  private static boolean runs(CtClass type) {
    return !Modifier.isAbstract(type.getModifiers())
        && (type.getName().matches("[^$]*(Test|Properties)")
            || type.hasAnnotation("org.junit.jupiter.api.Nested"));
  }

  private static boolean isTest(CtBehavior method) {
    return TEST_ANNOTATIONS.stream().anyMatch(method::hasAnnotation);
  }

  private static List<Annotation> annotationsOf(CtBehavior method) {
    return method.getMethodInfo2().getAttribute(AnnotationsAttribute.visibleTag)
            instanceof AnnotationsAttribute all
        ? List.of(all.getAnnotations())
        : List.of();
  }

  private static List<CtClass> supertypesOf(CtClass type) throws NotFoundException {
    List<CtClass> supertypes = new ArrayList<>(List.of(type.getInterfaces()));
    supertypes.add(type.getSuperclass());
    return supertypes;
  }

  /** All that one test can reach. */
  private final class Walk implements CodeReferences.Visitor {
    private final CtMethod test;
    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Queue<CtBehavior> open = new ArrayDeque<>();
    private boolean usesApi;
    private boolean usesInternals;

    Walk(CtMethod test) {
      this.test = test;
    }

    boolean staysInApi(CtClass type) throws NotFoundException, BadBytecode {
      onLiteral(type);
      onMember(test);
      while (!open.isEmpty() && !usesInternals) {
        CodeReferences.visit(open.remove(), this);
      }
      return usesApi && !usesInternals;
    }

    @Override
    public void onType(CtClass type) throws NotFoundException {
      String name = type.getName();
      usesInternals |= name.equals(BYTECODE_READER);
      if (!own.contains(name)) {
        usesApi |= api.contains(name);
        usesInternals |=
            name.startsWith(CodeReferences.QUORATE) && !api.contains(name) && !name.equals(PORTS);
      } else if (seen.add(type)) {
        for (CtClass supertype : supertypesOf(type)) {
          onType(supertype);
        }
        for (CtBehavior method : type.getDeclaredBehaviors()) {
          if (!isTest(method) && isCalledFromOutside(method)) {
            onMember(method);
          }
        }
      }
    }

    /** A framework or another JVM creates an object of this class, or runs it. */
    @Override
    public void onLiteral(CtClass type) throws NotFoundException {
      onType(type);
      for (CtBehavior method : type.getDeclaredBehaviors()) {
        if (own.contains(type.getName())
            && Set.of("<init>", "main").contains(method.getMethodInfo2().getName())) {
          onMember(method);
        }
      }
    }

    @Override
    public void onMember(CtMember member) throws NotFoundException {
      String owner = member.getDeclaringClass().getName();
      if (!own.contains(owner)) {
        usesInternals |= !member.equals(test)
            && !Api.isVisible(member.getModifiers())
            && !TOOL.equals(owner + "#" + member.getName());
      } else if (member instanceof CtBehavior method && seen.add(method)) {
        open.add(method);
        for (CtClass parameter : method.getParameterTypes()) {
          while (parameter.isArray()) {
            parameter = parameter.getComponentType();
          }
          onType(parameter);
        }
      }
    }

    /**
     * Finds initializers, annotated methods, the sources of the test's arguments, and overrides.
     */
    private boolean isCalledFromOutside(CtBehavior method) throws NotFoundException {
      return method.getMethodInfo2().isStaticInitializer()
          || !annotationsOf(method).isEmpty()
          || method.getName().equals(test.getName())
          || annotationsOf(test).toString().contains('"' + method.getName() + '"')
          || supertypesOf(method.getDeclaringClass()).stream()
              .flatMap(supertype -> Stream.of(supertype.getMethods()))
              .anyMatch(inherited -> inherited.getName().equals(method.getName()));
    }
  }
}
