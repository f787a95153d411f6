// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The class files of this module's main code, for tests of its structure. */
public final class CompiledClasses {
  /** Root of the class files. */
  public static final Path DIRECTORY =
      Path.of(System.getProperty("basedir", "."), "target", "classes");

  private CompiledClasses() {}

  /** Returns all classes, including the nested ones, without initializing them. */
  public static Stream<Class<?>> load() {
    return names().stream().map(CompiledClasses::load);
  }

  private static Class<?> load(String name) {
    try {
      return Class.forName(name, false, CompiledClasses.class.getClassLoader());
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException(e);
    }
  }

  private static List<String> names() {
    try (Stream<Path> files = Files.walk(DIRECTORY)) {
      return files
          .map(file -> DIRECTORY.relativize(file).toString())
          .filter(file -> file.endsWith(".class") && !file.endsWith("-info.class"))
          .map(file -> file.replaceAll("\\.class$", "").replace(File.separatorChar, '.'))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
