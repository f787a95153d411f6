// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility;

import javassist.CtBehavior;
import javassist.CtClass;
import javassist.CtMember;
import javassist.NotFoundException;
import javassist.bytecode.BadBytecode;
import javassist.bytecode.BootstrapMethodsAttribute;
import javassist.bytecode.CodeAttribute;
import javassist.bytecode.CodeIterator;
import javassist.bytecode.ConstPool;
import javassist.bytecode.Opcode;
import org.jspecify.annotations.Nullable;

/** The classes and members of Quorate and of its tests that the bytecode of a method names. */
final class CodeReferences {
  static final String QUORATE = "io.quorate.";

  interface Visitor {
    void onType(CtClass type) throws NotFoundException;

    void onLiteral(CtClass type) throws NotFoundException;

    void onMember(CtMember member) throws NotFoundException;
  }

  private final CtClass owner;
  private final ConstPool constants;
  private final Visitor visitor;

  private CodeReferences(CtClass owner, Visitor visitor) {
    this.owner = owner;
    this.constants = owner.getClassFile2().getConstPool();
    this.visitor = visitor;
  }

  static void visit(CtBehavior method, Visitor visitor) throws NotFoundException, BadBytecode {
    CodeAttribute code = method.getMethodInfo2().getCodeAttribute();
    if (code != null) {
      new CodeReferences(method.getDeclaringClass(), visitor).visitCode(code.iterator());
    }
  }

  private void visitCode(CodeIterator code) throws NotFoundException, BadBytecode {
    while (code.hasNext()) {
      int at = code.next();
      switch (code.byteAt(at)) {
        case Opcode.LDC -> visitConstant(code.byteAt(at + 1));
        case Opcode.LDC_W -> visitConstant(code.u16bitAt(at + 1));
        case Opcode.CHECKCAST, Opcode.INSTANCEOF, Opcode.ANEWARRAY ->
          visitType(code.u16bitAt(at + 1));
        case Opcode.GETSTATIC,
            Opcode.PUTSTATIC,
            Opcode.GETFIELD,
            Opcode.PUTFIELD,
            Opcode.INVOKEVIRTUAL,
            Opcode.INVOKESPECIAL,
            Opcode.INVOKESTATIC,
            Opcode.INVOKEINTERFACE -> visitMember(code.u16bitAt(at + 1));
        case Opcode.INVOKEDYNAMIC -> visitLambda(code.u16bitAt(at + 1));
        default -> {}
      }
    }
  }

  private void visitLambda(int index) throws NotFoundException {
    var all = (BootstrapMethodsAttribute)
        owner.getClassFile2().getAttribute(BootstrapMethodsAttribute.tag);
    for (int argument : all.getMethods()[constants.getInvokeDynamicBootstrap(index)].arguments) {
      visitConstant(argument);
    }
  }

  private void visitConstant(int index) throws NotFoundException {
    if (constants.getTag(index) == ConstPool.CONST_MethodHandle) {
      visitMember(constants.getMethodHandleIndex(index));
    } else if (constants.getTag(index) == ConstPool.CONST_Class) {
      CtClass type = visitType(index);
      if (type != null) {
        visitor.onLiteral(type);
      }
    }
  }

  /** Returns the type, or null for an array or a type of another library. */
  private @Nullable CtClass visitType(int index) throws NotFoundException {
    String name = constants.getClassInfo(index);
    if (!name.startsWith(QUORATE)) {
      return null;
    }
    CtClass type = owner.getClassPool().get(name);
    visitor.onType(type);
    return type;
  }

  private void visitMember(int index) throws NotFoundException {
    CtClass type = visitType(constants.getMemberClass(index));
    if (type == null) {
      return;
    }
    int nameAndType = constants.getMemberNameAndType(index);
    String name = constants.getUtf8Info(constants.getNameAndTypeName(nameAndType));
    String descriptor = constants.getUtf8Info(constants.getNameAndTypeDescriptor(nameAndType));
    if (constants.getTag(index) == ConstPool.CONST_Fieldref) {
      visitor.onMember(type.getField(name, descriptor));
    } else if (name.equals("<init>")) {
      visitor.onMember(type.getConstructor(descriptor));
    } else {
      visitor.onMember(type.getMethod(name, descriptor));
    }
  }
}
