// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.protobuf.MessageLite;
import io.netty.channel.Channel;
import io.quorate.RaftNode;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;

class FailoverClassesTest {
  @Test
  @DisplayName("each listed class exists, and is loaded before a failover needs it")
  void loadsEachListedClass() throws Exception {
    try (var fresh = new FreshLoader();
        InputStream list = FailoverClasses.class.getResourceAsStream("failover-classes.txt")) {
      List<String> names = new String(list.readAllBytes(), UTF_8).lines().toList();
      Method load = fresh.loadClass(FailoverClasses.class.getName()).getDeclaredMethod("load");
      load.setAccessible(true);

      load.invoke(null);

      assertFalse(names.isEmpty());
      assertEquals(List.of(), names.stream().filter(fresh::lacks).toList());
    }
  }

  /** Has its own copy of the library, of which other tests have loaded nothing. */
  private static final class FreshLoader extends URLClassLoader {
    FreshLoader() {
      super(
          Stream.of(
                  FailoverClasses.class,
                  RaftNode.class,
                  MessageLite.class,
                  Channel.class,
                  Logger.class)
              .map(type -> type.getProtectionDomain().getCodeSource().getLocation())
              .toArray(URL[]::new),
          /* parent= */ null);
    }

    boolean lacks(String name) {
      return findLoadedClass("io.quorate." + name) == null;
    }
  }
}
