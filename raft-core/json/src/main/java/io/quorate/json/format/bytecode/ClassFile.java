// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format.bytecode;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodType;
import java.lang.reflect.RecordComponent;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A reader of the code of a class (JVMS, chapters 4 and 6): which fields and methods it uses, and
 * whether a constructor does more than assign fields.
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

  private static final int ILOAD = 21;
  private static final int ILOAD_0 = 26;
  private static final int ALOAD_0 = 42;
  private static final int ALOAD_3 = 45;
  private static final int IINC = 132;
  private static final int TABLESWITCH = 170;
  private static final int LOOKUPSWITCH = 171;
  private static final int RETURN = 177;
  private static final int GETSTATIC = 178;
  private static final int PUTFIELD = 181;
  private static final int INVOKESPECIAL = 183;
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

  /** The code of each method, by its name and descriptor. */
  private final Map<String, ByteBuffer> methods = new LinkedHashMap<>();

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
    skip(6); // the modifiers, the class and its superclass
    skip(2 * in.getChar()); // the interfaces
    readMembers(); // Fields have the layout of methods, and no code.
    readMembers();
  }

  /**
   * Returns the uses in all methods of a class, in the order of its file.
   *
   * @throws IOException if the class has no file, or if the file cannot be read
   */
  public static List<Use> usesOf(Class<?> type) throws IOException {
    return usesIn(fileOf(type));
  }

  /**
   * Returns true only if the canonical constructor of a record just assigns each parameter to its
   * field, as the one does that the compiler writes.
   */
  public static boolean onlyAssigns(Class<?> record) {
    try {
      return new ClassFile(fileOf(record)).onlyAssigns(record.getRecordComponents());
    } catch (IOException | RuntimeException unreadable) {
      return false;
    }
  }

  private static byte[] fileOf(Class<?> type) throws IOException {
    try (InputStream file = type.getResourceAsStream("/" + nameOf(type) + ".class")) {
      if (file == null) {
        throw new IOException(type.getName() + " has no class file");
      }
      return file.readAllBytes();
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

  private void readMembers() throws IOException {
    for (int members = in.getChar(); members > 0; members--) {
      skip(2); // the modifiers
      String member = text(in.getChar()) + text(in.getChar());
      for (int attributes = in.getChar(); attributes > 0; attributes--) {
        boolean isCode = text(in.getChar()).equals("Code");
        int length = in.getInt();
        if (isCode) {
          // The sizes of the stack and of the locals come first.
          methods.put(member, in.slice(in.position() + 8, in.getInt(in.position() + 4)));
        }
        skip(length);
      }
    }
  }

  private List<Use> readUses() throws IOException {
    List<Use> uses = new ArrayList<>();
    for (Map.Entry<String, ByteBuffer> method : methods.entrySet()) {
      ByteBuffer code = method.getValue();
      for (int at = 0; at < code.limit(); at = nextInstruction(code, at)) {
        int opcode = code.get(at) & 0xFF;
        if (opcode >= GETSTATIC && opcode <= INVOKEINTERFACE) {
          int member = code.getChar(at + 1);
          uses.add(new Use(method.getKey(), opcode, ownerOf(member), memberName(member)));
        }
      }
    }
    return uses;
  }

  private boolean onlyAssigns(RecordComponent[] parts) throws IOException {
    List<Class<?>> types =
        Stream.of(parts).<Class<?>>map(RecordComponent::getType).toList();
    ByteBuffer code =
        methods.get("<init>" + MethodType.methodType(void.class, types).descriptorString());
    if (code == null
        || nextByte(code) != ALOAD_0
        || nextByte(code) != INVOKESPECIAL
        || !ownerOf(code.getChar()).equals(nameOf(Record.class))) {
      return false;
    }
    int slot = 1;
    for (RecordComponent part : parts) {
      if (nextByte(code) != ALOAD_0
          || nextLoadedSlot(code) != slot
          || nextByte(code) != PUTFIELD
          || !memberName(code.getChar()).equals(part.getName())) {
        return false;
      }
      slot += part.getType() == long.class || part.getType() == double.class ? 2 : 1;
    }
    return nextByte(code) == RETURN;
  }

  /** Reads an instruction, and returns the local variable that it loads, or -1. */
  private static int nextLoadedSlot(ByteBuffer code) {
    int opcode = nextByte(code);
    if (opcode < ILOAD || opcode > ALOAD_3) {
      return -1;
    }
    return opcode < ILOAD_0 ? nextByte(code) : (opcode - ILOAD_0) % 4;
  }

  private static int nextByte(ByteBuffer code) {
    return code.get() & 0xFF;
  }

  private String ownerOf(int member) throws IOException {
    return text(in.getChar(constants[in.getChar(constants[member])]));
  }

  private String memberName(int member) throws IOException {
    return text(in.getChar(constants[in.getChar(constants[member] + 2)]));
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
