// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClassPathTest {
  @TempDir
  Path temp;

  @Test
  void aWildcardTakesTheJarsAndAJarOfSpringBootIsUnpacked() throws IOException {
    Path lib = Files.createDirectory(temp.resolve("lib"));
    Files.writeString(lib.resolve("readme.txt"), "no jar");
    jar(
        lib.resolve("a.jar"),
        "BOOT-INF/lib/z.jar",
        "BOOT-INF/classes/A.class",
        "BOOT-INF/lib/y.jar");
    jar(lib.resolve("b.jar"), "B.class");

    String classPath = ClassPath.of(List.of(lib + File.separator + "*"), temp);

    assertThat(Stream.of(classPath.split(File.pathSeparator, -1)).map(Path::of))
        .allMatch(Files::exists)
        .map(path -> String.valueOf(path.getFileName()))
        .containsExactly("driver", "classes", "z.jar", "y.jar", "a.jar", "b.jar");
  }

  @Test
  void theCopyOfTheDriverRunsOnJdk17AndNeedsNoOtherClassOfThisModule() throws IOException {
    Path copy = Path.of(ClassPath.of(List.of(), temp));

    List<ClassModel> classes = new ArrayList<>();
    try (Stream<Path> files = Files.walk(copy)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        classes.add(ClassFile.of().parse(file));
      }
    }

    List<String> copied =
        classes.stream().map(type -> type.thisClass().asInternalName()).toList();
    assertThat(copied).contains("io/quorate/rehearsal/driver/Driver");
    assertThat(classes).allSatisfy(type -> {
      assertThat(type.majorVersion()).as("%s", type).isEqualTo(ClassFile.JAVA_17_VERSION);
      assertThat(type.constantPool())
          .filteredOn(ClassEntry.class::isInstance)
          .map(entry -> ((ClassEntry) entry).asInternalName())
          .filteredOn(name -> name.startsWith("io/quorate/rehearsal/"))
          .isSubsetOf(copied);
    });
  }

  private static void jar(Path file, String... names) throws IOException {
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
      for (String name : names) {
        zip.putNextEntry(new ZipEntry(name));
      }
    }
  }
}
