// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format;

import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.util.ClassUtil;
import io.quorate.json.JsonCodec;
import io.quorate.json.JsonStateMachine;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Member;
import java.util.function.Predicate;

/**
 * The public classes through which an application uses the format: those of this module, or those
 * of the Spring Boot starter. Applications name them when they configure loggers and open packages.
 *
 * @param codec class whose logger gets the warnings about commands and results
 * @param machine class whose logger gets the warnings about states
 * @param opener makes a member accessible, and returns whether it could
 * @param refusesClosedClasses whether a state must not have an object whose fields are closed.
 *     Otherwise its {@code toString} stands for it in the digest and in the check of a snapshot.
 */
public record Frontend(
    Class<?> codec,
    Class<?> machine,
    Predicate<AccessibleObject> opener,
    boolean refusesClosedClasses) {

  /** The classes of this module. */
  public static final Frontend PLAIN = new Frontend(
      JsonCodec.class,
      JsonStateMachine.class,
      member -> member.trySetAccessible() || openWithJackson(member),
      /* refusesClosedClasses= */ true);

  boolean open(AccessibleObject member) {
    return opener.test(member);
  }

  /** An application must open its packages to Jackson anyway, so it need not name this module. */
  private static boolean openWithJackson(AccessibleObject member) {
    try {
      ClassUtil.checkAndFixAccess((Member) member, true);
      return true;
    } catch (IllegalArgumentException closed) {
      return false;
    }
  }

  /**
   * An empty module of Jackson, whose provider the JVM resolves on the module path wherever it
   * resolves Jackson. The Spring Boot starter needs that, because as an automatic module it cannot
   * require {@code io.quorate.json}.
   */
  @SuppressWarnings("serial") // It has no content.
  public static final class ModuleBinding extends SimpleModule {}
}
