// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format;

import io.quorate.json.format.StateImage.Node;
import io.quorate.json.format.StateImage.Shared;
import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The loss for which preview 9 has withheld a result: an object comes back as a superclass that
 * lacks one of its members. That release has delivered a result with a lesser change, such as a
 * lost comparator.
 */
final class LostMembers {
  private LostMembers() {}

  /** Throws an {@link IllegalArgumentException} if a copy has this loss. Takes two images. */
  static void refuse(@Nullable Object value, @Nullable Object copy) {
    Map<Class<?>, Integer> gains = new HashMap<>();
    count(value, -1, gains);
    count(copy, 1, gains);
    gains.forEach((lost, loss) -> gains.forEach((read, gain) -> {
      if (loss < 0 && gain > 0 && read.isAssignableFrom(lost) && addsMembers(lost, read)) {
        throw new IllegalArgumentException(
            "a " + lost.getName() + " comes back as its superclass " + read.getName());
      }
    }));
  }

  private static void count(@Nullable Object image, int step, Map<Class<?>, Integer> gains) {
    if (image instanceof Shared shared) {
      count(shared.content(), step, gains);
    } else if (image instanceof Node node) {
      if (node.layout().kind == Layout.Kind.OBJECT) {
        gains.merge(CollectionBehaviour.withoutInitializer(node.layout().type), step, Integer::sum);
      }
      Stream.concat(Stream.of(node.fields()), Stream.of(node.elements()))
          .forEach(part -> count(part, step, gains));
    }
  }

  private static boolean addsMembers(Class<?> type, Class<?> superclass) {
    return Stream.<Class<?>>iterate(type, each -> each != superclass, Class::getSuperclass)
        .flatMap(each -> Stream.<Member[]>of(each.getDeclaredFields(), each.getDeclaredMethods()))
        .flatMap(Stream::of)
        .anyMatch(member -> !Modifier.isStatic(member.getModifiers()) && !member.isSynthetic());
  }
}
