// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format.bytecode;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * A reader of the fields and methods that the code of a class uses (JVMS, chapters 4 and 6).
 *
 * <p>It ignores the version of a class file, which rises with each JDK, whereas ASM refuses a
 * version that is newer than itself. Only an unknown kind of constant or instruction stops it,
 * because their lengths are unknown. Java 11 has added the last of those.
 */
public final class ClassFile {
  /**
   * An instruction that accesses a field or calls a method, other than {@code invokedynamic}.
   *
   * @param method name and descriptor of the method that contains it, as in {@code <init>(I)V}
   * @param owner class of the member, as in {@code java/lang/String}
   * @param name name of the member
   */
  public record Use(String method, int opcode, String owner, String name) {
    public boolean assignsInstanceField() {
      return opcode == PUTFIELD;
    }
  }

  private static final int MAGIC = 0xCAFEBABE;

  private static final int IINC = 132;
  private static final int TABLESWITCH = 170;
  private static final int LOOKUPSWITCH = 171;
  private static final int GETSTATIC = 178;
  private static final int PUTFIELD = 181;
  private static final int INVOKEINTERFACE = 185;
  private static final int WIDE = 196;

  /** The length of each instruction by its opcode, in rows of 50. It is 0 if the length varies. */
  private static final String LENGTHS = ""
      + "11111111111111112323322222111111111111111111111111"
      + "11112222211111111111111111111111111111111111111111"
      + "11111111111111111111111111111111311111111111111111"
      + "11133333333333333332001111113333333553231133110433"
      + "55";

  private final ByteBuffer in;

  /** The position behind the tag of each constant. */
  private final int[] constants;

  private ClassFile(byte[] bytes) throws IOException {
    in = ByteBuffer.wrap(bytes);
    if (in.getInt() != MAGIC) {
      throw new IOException("this is no class file");
    }
    skip(4); // the version
    constants = new int[in.getChar()];
    int index = 1;
    while (index < constants.length) {
      byte tag = in.get();
      constants[index] = in.position();
      skip(lengthOfConstant(tag));
      index += tag == 5 || tag == 6 ? 2 : 1; // A long or a double takes two indexes.
    }
  }

  /**
   * Returns the uses in all methods of a class, in the order of its file.
   *
   * @throws IOException if the class has no file, or if the file cannot be read
   */
  public static List<Use> usesOf(Class<?> type) throws IOException {
    try (InputStream file = type.getResourceAsStream("/" + nameOf(type) + ".class")) {
      if (file == null) {
        throw new IOException(type.getName() + " has no class file");
      }
      return usesIn(file.readAllBytes());
    }
  }

  public static List<Use> usesIn(byte[] classFile) throws IOException {
    try {
      return new ClassFile(classFile).readUses();
    } catch (RuntimeException e) {
      throw new IOException("the class file is damaged", e);
    }
  }

  /** Returns the name that class files have for a class. */
  public static String nameOf(Class<?> type) {
    return type.getName().replace('.', '/');
  }

  private int lengthOfConstant(byte tag) throws IOException {
    return switch (tag) {
      case 1 -> 2 + in.getChar(in.position()); // Utf8
      case 7, 8, 16, 19, 20 -> 2; // Class, String, MethodType, Module, Package
      case 15 -> 3; // MethodHandle
      case 3, 4, 9, 10, 11, 12, 17, 18 -> 4; // Integer, Float, and the pairs of indexes
      case 5, 6 -> 8; // Long, Double
      default -> throw new IOException("the kind of constant " + tag + " is unknown");
    };
  }

  private List<Use> readUses() throws IOException {
    skip(6); // the modifiers, the class and its superclass
    skip(2 * in.getChar()); // the interfaces
    List<Use> uses = new ArrayList<>();
    readMembers(uses); // Fields have the layout of methods, and no code.
    readMembers(uses);
    return uses;
  }

  private void readMembers(List<Use> uses) throws IOException {
    for (int members = in.getChar(); members > 0; members--) {
      skip(2); // the modifiers
      String member = text(in.getChar()) + text(in.getChar());
      for (int attributes = in.getChar(); attributes > 0; attributes--) {
        boolean isCode = text(in.getChar()).equals("Code");
        int length = in.getInt();
        if (isCode) {
          // The sizes of the stack and of the locals come first.
          readCode(member, in.slice(in.position() + 8, in.getInt(in.position() + 4)), uses);
        }
        skip(length);
      }
    }
  }

  private void readCode(String method, ByteBuffer code, List<Use> uses) throws IOException {
    for (int at = 0; at < code.limit(); at = nextInstruction(code, at)) {
      int opcode = code.get(at) & 0xFF;
      if (opcode >= GETSTATIC && opcode <= INVOKEINTERFACE) {
        int member = constants[code.getChar(at + 1)];
        int owner = constants[in.getChar(member)];
        int nameAndType = constants[in.getChar(member + 2)];
        uses.add(new Use(method, opcode, text(in.getChar(owner)), text(in.getChar(nameAndType))));
      }
    }
  }

  private static int nextInstruction(ByteBuffer code, int at) throws IOException {
    int opcode = code.get(at) & 0xFF;
    if (opcode >= LENGTHS.length()) {
      throw new IOException("the instruction " + opcode + " is unknown");
    }
    int table = (at + 4) & ~3; // The table of a switch is aligned.
    int next = switch (opcode) {
      case TABLESWITCH -> table + 16 + 4 * (code.getInt(table + 8) - code.getInt(table + 4));
      case LOOKUPSWITCH -> table + 8 + 8 * code.getInt(table + 4);
      case WIDE -> at + ((code.get(at + 1) & 0xFF) == IINC ? 6 : 4);
      default -> at + LENGTHS.charAt(opcode) - '0';
    };
    if (next <= at) {
      throw new IOException("a switch has a negative length");
    }
    return next;
  }

  private String text(int constant) throws IOException {
    int start = constants[constant];
    return new DataInputStream(new ByteArrayInputStream(in.array(), start, in.limit() - start))
        .readUTF();
  }

  private void skip(int bytes) {
    in.position(in.position() + bytes);
  }
}
