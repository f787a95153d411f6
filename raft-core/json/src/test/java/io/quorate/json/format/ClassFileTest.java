// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.json.format.bytecode.ClassFile;
import io.quorate.json.format.bytecode.ClassFile.Use;
import io.quorate.json.format.bytecode.JavaSerialization;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

class ClassFileTest {
  private static final int JAVA_99 = 143;

  @Test
  @DisplayName("the reader finds what ASM finds in the classes of the running JDK")
  void agreesWithAsm() throws IOException {
    String folder = Boolean.getBoolean("quorate.thorough") ? "" : "/java/util";
    List<Path> classes;
    try (Stream<Path> files = Files.walk(Path.of(URI.create("jrt:/java.base" + folder)))) {
      classes = files.filter(file -> file.toString().endsWith(".class")).toList();
    }
    assertThat(classes).hasSizeGreaterThan(1000);
    for (Path file : classes) {
      byte[] bytes = Files.readAllBytes(file);
      assertThat(ClassFile.usesIn(bytes))
          .as("%s", file)
          .isEqualTo(byAsm(withVersion(bytes, Opcodes.V17)));
    }
  }

  @Test
  @DisplayName("the reader steps over the instructions that compilers seldom emit")
  void rareInstructions() throws IOException {
    ClassWriter writer = new ClassWriter(0);
    writer.visit(Opcodes.V1_4, 0, "Rare", null, "java/lang/Object", null);
    MethodVisitor code = writer.visitMethod(0, "grüße", "()V", null, null);
    Label start = new Label();
    code.visitLabel(start);
    // Each operand is the opcode of putfield.
    code.visitVarInsn(Opcodes.ILOAD, 0xB5B5);
    code.visitIincInsn(0xB5B5, (short) 0xB5B5);
    code.visitVarInsn(Opcodes.RET, 0xB5);
    code.visitMultiANewArrayInsn("[[I", 0xB5);
    code.visitJumpInsn(Opcodes.JSR, start);
    for (int i = 0; i < 40_000; i++) {
      code.visitInsn(Opcodes.NOP);
    }
    code.visitJumpInsn(Opcodes.GOTO, start);
    code.visitJumpInsn(Opcodes.JSR, start);
    code.visitFieldInsn(Opcodes.PUTFIELD, "Rare", "größe\0", "I");

    assertThat(ClassFile.usesIn(writer.toByteArray()))
        .containsExactly(new Use("grüße()V", Opcodes.PUTFIELD, "Rare", "größe\0"));
  }

  static final class Fixed {
    private int amount;

    Fixed(int amount) {
      this.amount = amount;
    }

    int amount() {
      return amount;
    }
  }

  static final class Changing {
    private int amount;

    int add() {
      return ++amount;
    }
  }

  static final class Cached implements Serializable {
    private static final long serialVersionUID = 1;

    transient int cache;

    private void writeObject(ObjectOutputStream out) throws IOException {
      out.defaultWriteObject();
    }
  }

  @Test
  @DisplayName("a class of a later JDK gets the judgement of today's")
  void laterJdk() throws IOException {
    assertThatThrownBy(() -> byAsm(withVersion(fileOf(Fixed.class.getName()), JAVA_99)))
        .hasMessageContaining("Unsupported class file version");

    assertThat(ValueClasses.isValue(ofLaterJdk(Fixed.class))).isTrue();
    assertThat(ValueClasses.isValue(ofLaterJdk(Changing.class))).isFalse();
    assertThat(JavaSerialization.maySaveTransientFields(List.of(ofLaterJdk(Cached.class))))
        .isFalse();
  }

  @Test
  @DisplayName("a damaged file is read or refused, and an unknown constant is named")
  void damage() throws IOException {
    byte[] whole = fileOf(Changing.class.getName());
    int refused = 0;
    for (int i = 0; i < whole.length; i++) {
      byte[] changed = whole.clone();
      changed[i] = (byte) ~changed[i];
      for (byte[] bytes : List.of(changed, Arrays.copyOf(whole, i))) {
        try {
          ClassFile.usesIn(bytes);
        } catch (IOException expected) {
          refused++;
        }
      }
    }
    assertThat(refused).isGreaterThan(whole.length);

    whole[10] = 99;
    assertThatThrownBy(() -> ClassFile.usesIn(whole))
        .hasMessage("the kind of constant 99 is unknown");
  }

  /** Loads a class again, with a loader that shows a raised version in each class file. */
  private static Class<?> ofLaterJdk(Class<?> type) throws IOException {
    byte[] bytes = fileOf(type.getName());
    return new ClassLoader(ClassFileTest.class.getClassLoader()) {
      final Class<?> copy = defineClass(type.getName(), bytes, 0, bytes.length);

      @Override
      public InputStream getResourceAsStream(String name) {
        return new ByteArrayInputStream(withVersion(bytes, JAVA_99));
      }
    }.copy;
  }

  private static byte[] fileOf(String type) throws IOException {
    try (InputStream in =
        ClassFileTest.class.getResourceAsStream("/" + type.replace('.', '/') + ".class")) {
      return in.readAllBytes();
    }
  }

  private static byte[] withVersion(byte[] classFile, int major) {
    return ByteBuffer.wrap(classFile.clone()).putInt(4, major).array();
  }

  private static List<Use> byAsm(byte[] classFile) {
    List<Use> uses = new ArrayList<>();
    ClassVisitor visitor = new ClassVisitor(Opcodes.ASM9) {
      @Override
      public MethodVisitor visitMethod(
          int access, String method, String descriptor, String signature, String[] exceptions) {
        return new MethodVisitor(Opcodes.ASM9) {
          @Override
          public void visitFieldInsn(int opcode, String owner, String name, String type) {
            uses.add(new Use(method + descriptor, opcode, owner, name));
          }

          @Override
          public void visitMethodInsn(
              int opcode, String owner, String name, String type, boolean isInterface) {
            visitFieldInsn(opcode, owner, name, type);
          }
        };
      }
    };
    new ClassReader(classFile).accept(visitor, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
    return uses;
  }
}
