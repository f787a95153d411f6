// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.examples.CodeBlocks;
import io.quorate.json.TypedService;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.spi.ToolProvider;

/** Another release of the ledger, compiled from a changed source. */
record LedgerRelease(Path classes) {
  private static final String CLASS_PATH = System.getProperty("java.class.path");

  /** Has the guide's block for the second release in place of {@code Transfer}. */
  static LedgerRelease second(Path directory) throws IOException {
    String block = CodeBlocks.shownBy(LedgerTest.GUIDE).stream()
        .filter(each -> each.contains("@Since"))
        .findFirst()
        .orElseThrow();
    return patched(
        directory,
        source -> source
            .replaceFirst("(?s)record Transfer.*?\n  }\n", Matcher.quoteReplacement(block))
            .replaceFirst("import ", "import io.quorate.json.Since;\nimport "));
  }

  static LedgerRelease patched(Path directory, UnaryOperator<String> change) throws IOException {
    String source = change.apply(Files.readString(Path.of(LedgerTest.EXAMPLE, "Ledger.java")));
    Path file = Files.writeString(directory.resolve("Ledger.java"), source);
    Path classes = directory.resolve("release2");
    String[] arguments = {"-proc:none", "-cp", CLASS_PATH, "-d", classes.toString(), "" + file};
    assertThat(ToolProvider.findFirst("javac").orElseThrow().run(System.out, System.err, arguments))
        .isZero();
    return new LedgerRelease(classes);
  }

  String classPath() {
    return classes + File.pathSeparator + CLASS_PATH;
  }

  /** Loads this release into the test's JVM. */
  TypedService<?> service() throws ReflectiveOperationException {
    ClassLoader loader = new ClassLoader(LedgerRelease.class.getClassLoader()) {
      @Override
      protected synchronized Class<?> loadClass(String name, boolean resolve)
          throws ClassNotFoundException {
        Path file = classes.resolve(name.replace('.', '/') + ".class");
        if (Files.notExists(file)) {
          return super.loadClass(name, resolve);
        }
        try {
          byte[] bytes = Files.readAllBytes(file);
          Class<?> known = findLoadedClass(name);
          return known != null ? known : defineClass(name, bytes, 0, bytes.length);
        } catch (IOException e) {
          throw new ClassNotFoundException(name, e);
        }
      }
    };
    Field field = loader.loadClass(Ledger.class.getName()).getDeclaredField("SERVICE");
    field.setAccessible(true);
    return (TypedService<?>) field.get(null);
  }
}
