// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each rule of the API guard, with a small module before and after a change. */
class ApiComparisonTest {
  private static final String EXPORTS = "module m { exports p; }";

  @TempDir
  Path directory;

  @ParameterizedTest(name = "{2}")
  @CsvSource(delimiter = '|', textBlock = """
      class T {}                                 | class U {}                                     | p.A$T: CLASS_REMOVED
      class T {}                                 | final class T {}                               | p.A$T: CLASS_NOW_NOT_EXTENDABLE
      class T { public void m() {} }             | class T {}                                     | p.A$T.m(): METHOD_REMOVED
      class T { protected void m() {} }          | class T {}                                     | p.A$T.m(): METHOD_REMOVED
      class T { public void m() {} }             | class T { void m() {} }                        | p.A$T.m(): METHOD_LESS_ACCESSIBLE
      class T { public T(int a) {} }             | class T { public T(long a) {} }                | p.A$T(int): CONSTRUCTOR_REMOVED
      class T { protected T(int a) {} }          | class T { protected T(long a) {} }             | p.A$T(int): CONSTRUCTOR_REMOVED
      class T { public int f; }                  | class T { public long f; }                     | p.A$T.f: FIELD_TYPE_CHANGED
      class T implements Cloneable {}            | class T {}                                     | p.A$T: INTERFACE_REMOVED
      class T extends Exception {}               | class T extends Error {}                       | p.A$T: SUPERCLASS_REMOVED
      interface T { int m(); }                   | interface T { long m(); }                      | p.A$T.m(): METHOD_RETURN_TYPE_CHANGED
      interface T { void m(); }                  | interface T { void m() throws Exception; }     | p.A$T.m(): METHOD_NOW_THROWS_CHECKED_EXCEPTION
      interface T { Comparable<Long> m(); }      | interface T { Comparable<Byte> m(); }          | p.A$T.m(): the generic type was () java.lang.Comparable<java.lang.Long>, and is () java.lang.Comparable<java.lang.Byte>
      interface T extends Comparable<Long> {}    | interface T extends Comparable<Byte> {}        | p.A$T as java.lang.Comparable: the generic type was java.lang.Comparable<java.lang.Long>, and is java.lang.Comparable<java.lang.Byte>
      interface T<X> {}                          | interface T<X, Y> {}                           | p.A$T: CLASS_GENERIC_TEMPLATE_CHANGED
      interface T {}                             | interface T { void m(); }                      | p.A$T.m(): new abstract method
      interface T {}                             | interface T extends Runnable {}                | p.A$T.run(): new abstract method
      interface T { default void m() {} }        | interface T { void m(); }                      | p.A$T.m(): new abstract method
      abstract class T {}                        | abstract class T { protected abstract int m(); } | p.A$T.m(): new abstract method
      record T(int a) {}                         | record T(int a, int b) { public T(int a) { this(a, 0); } } | p.A$T: the components of the record were [a], and are [a, b]
      record T(int a, int b) {}                  | record T(int b, int a) {}                      | p.A$T: the components of the record were [a, b], and are [b, a]
      enum T { X }                               | enum T { X, Y }                                | p.A$T: the constants of the enum were [X], and are [X, Y]
      int C = 1;                                 | int C = 2;                                     | p.A.C: the constant was 1, and is 2
      String C = "a";                            | String C = "a".trim();                         | p.A.C: the constant was a, and is not a constant
      interface T {} enum X implements T {}      | sealed interface T {} enum X implements T {}   | p.A$T: now sealed
      sealed interface T {} enum X implements T {} | interface T {} enum X implements T {}        | p.A$T: no longer sealed
      sealed interface T {} enum X implements T {} | sealed interface T {} enum X implements T {} enum Y implements T {} | p.A$T: new permitted subtype p.A$Y
      """)
  @DisplayName("a change that breaks a binary or a source is reported")
  void reported(String before, String after, String expected) throws Exception {
    assertThat(breaks(EXPORTS, before, EXPORTS, after)).contains(expected);
  }

  @ParameterizedTest(name = "{1}")
  @CsvSource(delimiter = '|', textBlock = """
      class T {}                                 | class T { public void m() {} } interface U { void m(); }
      class T { void m() {} static final int C = 1; } | class T { static final int C = 2; }
      final class T { T(int a) {} }              | final class T { T(long a) {} }
      class T { public void m() {} }             | class T { @Deprecated public void m() {} }
      class T { static class U { public record V(int a) {} } } | class T {}
      interface T {}                             | interface T { default void m() {} static void s() {} }
      interface T { void m(); }                  | interface T { default void m() {} }
      record T(int a) {}                         | record T(int a) { public int b() { return a; } }
      """)
  @DisplayName("additions and hidden changes pass")
  void passes(String before, String after) throws Exception {
    assertThat(breaks(EXPORTS, before, EXPORTS, after)).isEmpty();
  }

  @ParameterizedTest(name = "{2}")
  @CsvSource(delimiter = '|', textBlock = """
      module m { exports p; }                    | module m {}                          | exports p
      module m { exports p; }                    | module m { exports p to java.sql; }  | exports p
      module m { requires transitive java.sql; } | module m { requires java.sql; }      | requires transitive java.sql
      module m {}                                | module n {}                          | module m
      ''                                         | module m {}                          | exports p
      """)
  @DisplayName("a module-info that offers less is reported")
  void modules(String before, String after, String lost) throws Exception {
    assertThat(breaks(before, "", after, ""))
        .containsExactly("module-info: lacks \"" + lost + "\"");
  }

  @ParameterizedTest
  @CsvSource({"module m {}, 0", "module m { exports p to java.sql; }, 0", "'', 1"})
  @DisplayName("a package is API only if everybody can use it")
  void hiddenPackages(String module, int count) throws Exception {
    assertThat(breaks(module, "class T {}", module, "")).hasSize(count);
  }

  private Set<String> breaks(String oldModule, String before, String newModule, String after)
      throws Exception {
    try (Api was = compile("before", oldModule, before);
        Api is = compile("after", newModule, after)) {
      return ApiComparison.breaks(was, is);
    }
  }

  /** Compiles a module with one interface, whose members are all public. */
  private Api compile(String name, String module, String members) throws Exception {
    Path sources = directory.resolve(name);
    Files.createDirectories(sources.resolve("p"));
    Files.writeString(
        sources.resolve("p/A.java"), "package p; public interface A { " + members + " }");
    if (!module.isEmpty()) {
      Files.writeString(sources.resolve("module-info.java"), module);
    }
    Jars none = new Jars(name, List.of());
    Path classes = none.compile(sources, directory.resolve(name + "-classes"));
    return new Api(none.with(classes), "p.A", directory);
  }
}
