// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.ClassLocation;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * A switch over types is linked when it first runs. If the heap is full at that moment, the JVM can
 * remember the failure, and the switch then throws until the process ends. So a server may have one
 * only where each start runs it. Paths for rare requests, failures and shutdown keep
 * {@code instanceof}, which needs no memory.
 */
final class PatternSwitchTest {
  /** A class of each module that runs on a server's threads. */
  private static final List<String> MODULES = List.of(
      "io.quorate.RaftNode",
      "io.quorate.cli.Quorate",
      "io.quorate.json.TypedService",
      "io.quorate.micrometer.RaftMeters",
      "io.quorate.spring.QuorateAutoConfiguration",
      "io.quorate.sqlite.SqliteStateMachine",
      "io.quorate.storage.rocksdb.RocksDbLogStorage",
      "io.quorate.structures.FencedLock",
      "io.quorate.transport.netty.NettyTransport");

  private static final List<String> RUN_BY_EACH_START = List.of(
      // The first input, effect and set of members.
      "RaftCore.take",
      "EffectHandler.carryOut",
      "HeartbeatExchange.handle",
      // The first messages, which a server exchanges before it is ready.
      "Receiving.route",
      "MessageEncoder.put",
      "MessageRouter.route");

  @Test
  void aServerHasOnlyTheSwitchesThatEachStartLinks() throws IOException {
    List<String> found = new ArrayList<>();
    for (String name : MODULES) {
      Path module = ClassLocation.of(name);
      if (Files.isDirectory(module)) {
        found.addAll(switchesBelow(module));
      } else {
        try (FileSystem jar = FileSystems.newFileSystem(module)) {
          found.addAll(switchesBelow(jar.getPath("/")));
        }
      }
    }

    assertThat(found).containsExactlyInAnyOrderElementsOf(RUN_BY_EACH_START);
  }

  /** Returns the class and the method of each switch, so that a method with two appears twice. */
  private static List<String> switchesBelow(Path root) throws IOException {
    List<String> found = new ArrayList<>();
    try (Stream<Path> files = Files.walk(root)) {
      for (Path file : files.filter(each -> each.toString().endsWith(".class")).toList()) {
        ClassModel type = ClassFile.of().parse(file);
        for (MethodModel method : type.methods()) {
          method.code().stream()
              .flatMap(code -> code.elementStream())
              .filter(PatternSwitchTest::isSwitch)
              .forEach(_ ->
                  found.add(type.thisClass().asSymbol().displayName() + "." + method.methodName()));
        }
      }
    }
    return found;
  }

  private static boolean isSwitch(CodeElement element) {
    return element instanceof InvokeDynamicInstruction call
        && call.bootstrapMethod().owner().displayName().equals("SwitchBootstraps");
  }
}
