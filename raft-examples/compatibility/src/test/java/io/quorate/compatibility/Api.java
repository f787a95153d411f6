// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility;

import static java.util.stream.Collectors.toSet;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleDescriptor.Exports;
import java.lang.module.ModuleDescriptor.Requires;
import java.lang.reflect.Modifier;
import java.net.URI;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import javassist.bytecode.ClassFile;
import org.jspecify.annotations.Nullable;

/** The part of one module that programs can use. */
final class Api implements AutoCloseable {
  private final Jars jars;
  private final URLClassLoader loader;
  private final Path jar;
  private final @Nullable ModuleDescriptor descriptor;
  private final List<String> classes;

  /**
   * Reads a module.
   *
   * @param member name of any class in the module
   * @param scratch directory for a jar, if the module is a directory of classes
   */
  Api(Jars jars, String member, Path scratch) throws IOException, ClassNotFoundException {
    this.jars = jars;
    loader = jars.newLoader();
    Path place = Path.of(URI.create(Class.forName(member, false, loader)
        .getProtectionDomain()
        .getCodeSource()
        .getLocation()
        .toString()));
    jar = Files.isDirectory(place) ? pack(place, scratch) : place;
    try (JarFile file = new JarFile(jar.toFile())) {
      JarEntry info = file.getJarEntry("module-info.class");
      try (InputStream in = info == null ? null : file.getInputStream(info)) {
        descriptor = in == null ? null : ModuleDescriptor.read(in);
      }
      classes = file.stream()
          .filter(entry -> entry.getName().matches("[^-]*\\.class") && isPublic(file, entry))
          .map(JarEntry::getName)
          .map(name -> name.substring(0, name.lastIndexOf('.')).replace('/', '.'))
          .sorted()
          .toList();
    }
  }

  /** Does not load the class, because one that is not public may need an optional library. */
  private static boolean isPublic(JarFile file, JarEntry entry) {
    try (DataInputStream in = new DataInputStream(file.getInputStream(entry))) {
      return Modifier.isPublic(new ClassFile(in).getAccessFlags());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Path pack(Path classes, Path scratch) throws IOException {
    Path jar = Files.createTempFile(scratch, "classes", ".jar");
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar));
        Stream<Path> files = Files.walk(classes)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        out.putNextEntry(new JarEntry(classes.relativize(file).toString().replace('\\', '/')));
        Files.copy(file, out);
      }
    }
    return jar;
  }

  Jars jars() {
    return jars;
  }

  Path jar() {
    return jar;
  }

  /** Returns the packages that everybody can use: all of them if there is no module-info. */
  Set<String> packages() {
    return descriptor == null
        ? classes.stream().map(Api::packageOf).collect(toSet())
        : descriptor.exports().stream()
            .filter(export -> !export.isQualified())
            .map(Exports::source)
            .collect(toSet());
  }

  /** Returns the declarations of the module-info on which other modules can rely. */
  Set<String> declarations() {
    Set<String> declarations = new TreeSet<>();
    if (descriptor != null) {
      declarations.add("module " + descriptor.name());
      descriptor.requires().stream()
          .filter(module -> module.modifiers().contains(Requires.Modifier.TRANSITIVE))
          .forEach(module -> declarations.add("requires transitive " + module.name()));
    }
    packages().forEach(name -> declarations.add("exports " + name));
    return declarations;
  }

  /** Returns the types that a program can name. A mark as internal does not exempt a type. */
  List<Class<?>> types() {
    Set<String> packages = packages();
    return classes.stream()
        .filter(name -> packages.contains(packageOf(name)))
        .<Class<?>>flatMap(name -> find(name).stream())
        .filter(Api::isVisible)
        .toList();
  }

  /** Returns the type with this name, without initializing it. */
  Optional<Class<?>> find(String name) {
    try {
      return Optional.of(Class.forName(name, false, loader));
    } catch (ClassNotFoundException e) {
      return Optional.empty();
    }
  }

  static boolean isVisible(int modifiers) {
    return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
  }

  private static boolean isVisible(Class<?> type) {
    Class<?> outer = type.getEnclosingClass();
    return isVisible(type.getModifiers()) && (outer == null || isVisible(outer));
  }

  private static String packageOf(String type) {
    return type.substring(0, type.lastIndexOf('.'));
  }

  @Override
  public void close() throws IOException {
    loader.close();
  }
}
