// SPDX-License-Identifier: Apache-2.0
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFileVersion;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;

/**
 * Gives picocli's classes in a jar the format of Java 8. They come in that of Java 5, without stack
 * maps, and the JVM leaves such classes and their subclasses out of a class archive or AOT cache.
 *
 * <p>The argument is the jar. Its entries keep their order and their times, so that the build is
 * reproducible.
 */
void main(String[] arguments) throws IOException {
  Path jar = Path.of(arguments[0]);
  var result = new ByteArrayOutputStream();
  try (var source = new ZipFile(jar.toFile());
      var classes = new URLClassLoader(new URL[] {jar.toUri().toURL()});
      var target = new ZipOutputStream(result)) {
    ClassFile format = ClassFile.of(
        ClassFile.StackMapsOption.GENERATE_STACK_MAPS,
        ClassFile.ClassHierarchyResolverOption.of(
            ClassHierarchyResolver.ofResourceParsing(classes)));
    for (ZipEntry entry : Collections.list(source.entries())) {
      byte[] bytes = source.getInputStream(entry).readAllBytes();
      target.putNextEntry(entry); // The stream computes the sizes and the checksum again.
      target.write(entry.getName().matches("picocli/.*\\.class") ? upgrade(format, bytes) : bytes);
    }
  }
  Files.write(jar, result.toByteArray());
}

byte[] upgrade(ClassFile format, byte[] bytes) {
  ClassTransform version = (builder, element) -> builder.with(
      element instanceof ClassFileVersion
          ? ClassFileVersion.of(ClassFile.JAVA_8_VERSION, 0)
          : element);
  // Only a method whose code is written again gets stack maps.
  return format.transformClass(
      format.parse(bytes),
      version.andThen(ClassTransform.transformingMethodBodies(CodeTransform.ACCEPT_ALL)));
}
