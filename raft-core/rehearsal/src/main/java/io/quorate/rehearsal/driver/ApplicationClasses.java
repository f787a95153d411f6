// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal.driver;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Lists the classes among which Spring finds the beans of an application: those in the directories
 * of the class path, and those that a jar has in or below the package of a main class.
 */
final class ApplicationClasses {
  private static final String SUFFIX = ".class";

  private ApplicationClasses() {}

  /** Returns the classes by name, without initialising them. */
  static List<Class<?>> on(String classPath) throws IOException {
    Set<String> files = new TreeSet<>();
    Set<String> packages = new TreeSet<>();
    List<Path> jars = new ArrayList<>();
    for (String entry : classPath.split(File.pathSeparator, -1)) {
      Path path = Path.of(entry);
      if (Files.isDirectory(path)) {
        try (Stream<Path> all = Files.walk(path)) {
          all.forEach(
              file -> files.add(path.relativize(file).toString().replace(File.separatorChar, '/')));
        }
      } else {
        jars.add(path);
        addMainPackage(path, packages);
      }
    }
    for (Path jar : jars) {
      try (ZipFile zip = new ZipFile(jar.toFile())) {
        zip.stream()
            .map(ZipEntry::getName)
            .filter(name -> packages.stream().anyMatch(name::startsWith))
            .forEach(files::add);
      }
    }
    return files.stream()
        .filter(file -> file.endsWith(SUFFIX))
        .flatMap(ApplicationClasses::load)
        .toList();
  }

  private static void addMainPackage(Path jar, Set<String> packages) throws IOException {
    try (JarFile file = new JarFile(jar.toFile(), /* verify= */ false)) {
      Manifest manifest = file.getManifest();
      Attributes attributes = manifest == null ? new Attributes() : manifest.getMainAttributes();
      // In a jar of Spring Boot, Main-Class is the launcher.
      String start = attributes.getValue("Start-Class");
      String main = start != null ? start : attributes.getValue("Main-Class");
      if (main != null && main.contains(".")) {
        packages.add(main.substring(0, main.lastIndexOf('.') + 1).replace('.', '/'));
      }
    }
  }

  private static Stream<Class<?>> load(String file) {
    String name = file.substring(0, file.length() - SUFFIX.length()).replace('/', '.');
    try {
      return Stream.of(Class.forName(name, false, ApplicationClasses.class.getClassLoader()));
    } catch (ClassNotFoundException | LinkageError e) {
      // The class needs an optional library, so the application does not use it either.
      return Stream.empty();
    }
  }
}
