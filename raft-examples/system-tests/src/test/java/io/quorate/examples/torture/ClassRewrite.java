// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.torture;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassTransform;
import java.lang.invoke.MethodHandles;

/** Defines a class of the library with changed code, before anything has loaded it. */
final class ClassRewrite {
  private ClassRewrite() {}

  /** Takes another class of the package, because a literal would load the class unchanged. */
  static void define(Class<?> neighbour, String name, ClassTransform change)
      throws IOException, IllegalAccessException {
    // The default resolver would load classes too.
    ClassFile files = ClassFile.of(ClassFile.ClassHierarchyResolverOption.of(
        ClassHierarchyResolver.ofResourceParsing(neighbour.getClassLoader())));
    try (InputStream in = neighbour.getResourceAsStream(name + ".class")) {
      MethodHandles.privateLookupIn(neighbour, MethodHandles.lookup())
          .defineClass(files.transformClass(files.parse(in.readAllBytes()), change));
    }
  }
}
