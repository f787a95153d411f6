// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility;

import static java.util.Objects.requireNonNull;

import io.quorate.json.JsonCodec;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The sources of a release with its compiled tests, as {@code .ci/build-release-tests} leaves them.
 */
final class ReleaseCheckout {
  /** The jar of each published module, by its artifact. */
  private final Map<String, Path> jars = new TreeMap<>();

  ReleaseCheckout(Path root) throws IOException {
    try (Stream<Path> files = Files.walk(root)) {
      files
          .filter(
              file -> file.toString().endsWith(".jar") && !file.toString().endsWith("-sources.jar"))
          .filter(jar -> jar.getParent().endsWith("target"))
          .filter(jar -> ApiTest.MODULES.containsKey(artifactOf(jar)))
          .forEach(jar -> jars.put(artifactOf(jar), jar));
    }
  }

  private static String artifactOf(Path jar) {
    return jar.getFileName().toString().replaceFirst("-\\d.*", "");
  }

  private Path jar(String module) {
    return requireNonNull(jars.get(module), module);
  }

  Path directory(String module) {
    return jar(module).resolve("../..").normalize();
  }

  Path tests(String module) {
    return jar(module).resolveSibling("test-classes");
  }

  /** Returns the class path against which the tests of a module are compiled. */
  Jars classPath(String module) throws IOException {
    String dependencies = Files.readString(jar(module).resolveSibling("cp.txt")).strip();
    return new Jars(
            module,
            Stream.of(dependencies.split(File.pathSeparator)).map(Path::of).toList())
        .with(jar(module));
  }

  /** Returns that class path with today's modules in place of those of the release. */
  Jars upgradedClassPath(String module) throws IOException, ClassNotFoundException {
    List<Path> entries = new ArrayList<>();
    for (Path entry : classPath(module).classPath()) {
      String artifact = artifactOf(entry);
      String member = ApiTest.MODULES.get(artifact);
      if (member != null) {
        entries.add(placeOf(Class.forName(member, false, getClass().getClassLoader())));
        entries.add(copyRemovedClasses(artifact));
      } else if (!module.equals(ApiTest.STARTER)
          || !artifact.matches("slf4j-simple|spring-boot-health")) {
        entries.add(entry); // The starter's build also hides these two from its tests on Boot 3.
      }
    }
    if (module.equals(ApiTest.STARTER)) { // A user's build adds the new transitive jars.
      entries.add(placeOf(JsonCodec.class));
    }
    return new Jars("today", entries);
  }

  /**
   * Returns a directory with the classes that today's code lacks. The JVM needs them to load a test
   * class whose other methods use them.
   */
  private Path copyRemovedClasses(String module) throws IOException {
    Path classes = jar(module).resolveSibling("classes");
    Path removed = Files.createTempDirectory(classes.getParent(), "removed");
    try (Stream<Path> files = Files.walk(classes)) {
      for (Path file : files.filter(any -> any.toString().endsWith(".class")).toList()) {
        String name = classes.relativize(file).toString().replace('\\', '/');
        if (getClass().getClassLoader().getResource(name) == null) {
          Files.createDirectories(removed.resolve(name).getParent());
          Files.copy(file, removed.resolve(name));
        }
      }
    }
    return removed;
  }

  /** Returns the names of the types that a program can use, in all modules. */
  Set<String> api() throws IOException, ClassNotFoundException {
    Set<String> names = new HashSet<>();
    for (String module : jars.keySet()) {
      String member = requireNonNull(ApiTest.MODULES.get(module));
      try (Api api = new Api(classPath(module), member, directory(module))) {
        api.types().forEach(type -> names.add(type.getName()));
      }
    }
    return names;
  }

  static Path placeOf(Class<?> type) {
    return Path.of(
        URI.create(type.getProtectionDomain().getCodeSource().getLocation().toString()));
  }
}
