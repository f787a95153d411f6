// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal.process;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import io.quorate.rehearsal.driver.Driver;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/** Builds the class path for the JVM of a release. */
final class ClassPath {
  private static final Pattern CLASSES = Pattern.compile("(BOOT|WEB)-INF/classes/.+");
  private static final Pattern LIBRARY = Pattern.compile("(BOOT|WEB)-INF/lib/[^/]+\\.jar");

  private ClassPath() {}

  /**
   * Returns the driver and the entries of a release, which it unpacks to a directory if necessary.
   *
   * @throws IllegalArgumentException if an entry does not exist
   */
  static String of(List<String> entries, Path directory) throws IOException {
    List<Path> all = new ArrayList<>(List.of(copyDriver(directory.resolve("driver"))));
    for (String entry : entries) {
      for (Path path : expand(entry)) {
        all.addAll(
            Files.isDirectory(path)
                ? List.of(path)
                : unpack(path, directory.resolve("jar" + all.size())));
      }
    }
    return all.stream()
        .map(path -> path.toAbsolutePath().toString())
        .collect(joining(File.pathSeparator));
  }

  private static Path copyDriver(Path directory) throws IOException {
    for (Class<?> outer : Driver.CLASSES) {
      for (Class<?> type : outer.getNestMembers()) {
        String name = type.getName().replace('.', '/') + ".class";
        try (InputStream in = requireNonNull(type.getResourceAsStream("/" + name), name)) {
          copy(in, directory.resolve(name));
        }
      }
    }
    return directory;
  }

  private static void copy(InputStream in, Path file) throws IOException {
    Files.createDirectories(requireNonNull(file.getParent()));
    Files.copy(in, file, StandardCopyOption.REPLACE_EXISTING);
  }

  private static List<Path> expand(String entry) throws IOException {
    boolean isWildcard = entry.endsWith("*");
    Path path = Path.of(isWildcard ? entry.substring(0, entry.length() - 1) : entry);
    if (!Files.exists(path)) {
      throw new IllegalArgumentException(path + " does not exist");
    }
    if (!isWildcard) {
      return List.of(path);
    }
    try (Stream<Path> files = Files.list(path)) {
      return files
          .filter(file -> file.toString().toLowerCase(Locale.ROOT).endsWith(".jar"))
          .sorted()
          .toList();
    }
  }

  /** Returns the classes and libraries in a jar of Spring Boot or a war, or else the jar itself. */
  private static Set<Path> unpack(Path jar, Path directory) throws IOException {
    Set<Path> classes = new LinkedHashSet<>();
    List<Path> libraries = new ArrayList<>();
    try (ZipFile zip = new ZipFile(jar.toFile())) {
      for (ZipEntry entry : Collections.list(zip.entries())) {
        String name = entry.getName();
        boolean isLibrary = LIBRARY.matcher(name).matches();
        if (entry.isDirectory() || !(isLibrary || CLASSES.matcher(name).matches())) {
          continue;
        }
        Path file = directory.resolve(name).normalize();
        if (!file.startsWith(directory.normalize())) {
          throw new IllegalArgumentException(jar + " has a file outside itself: " + name);
        }
        try (InputStream in = zip.getInputStream(entry)) {
          copy(in, file);
        }
        if (isLibrary) {
          libraries.add(file);
        } else {
          classes.add(directory.resolve(Path.of(name).subpath(0, 2)));
        }
      }
    } catch (ZipException _) {
      // The JVM ignores such a file too, and build tools put some on the class path.
      return Set.of();
    }
    classes.addAll(libraries);
    classes.add(jar);
    return Collections.unmodifiableSet(classes);
  }
}
