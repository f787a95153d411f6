// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.redeployment;

import java.io.File;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Deploys and undeploys the {@link Application} twice, on a thread that lives on, as an application
 * server does. Fails if a thread or a class loader stays.
 */
public final class Container {
  /** The place of Quorate and its libraries. */
  public enum Layout {
    IN_THE_APPLICATION,
    IN_A_SHARED_PARENT
  }

  private Container() {}

  /**
   * Runs the deployments. The arguments are the layout, the directory of the certificates, the
   * classes of the application, the path of the libraries, and two addresses.
   */
  public static void main(String[] arguments) throws Throwable {
    List<URL> own = new ArrayList<>(List.of(Path.of(arguments[2]).toUri().toURL()));
    List<URL> shared = new ArrayList<>();
    for (String library : arguments[3].split(File.pathSeparator, -1)) {
      if (!library.isEmpty() && !Path.of(library).equals(Path.of(arguments[2]))) {
        (Layout.valueOf(arguments[0]) == Layout.IN_THE_APPLICATION ? own : shared)
            .add(Path.of(library).toUri().toURL());
      }
    }
    URLClassLoader parent =
        new URLClassLoader(shared.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    List<Thread> before = threads();

    for (int deployment = 1; deployment <= 2; deployment++) {
      Reference<ClassLoader> loader = deploy(
          new URLClassLoader(own.toArray(URL[]::new), parent),
          arguments[1],
          arguments[4],
          arguments[5]);
      awaitNone(
          "threads",
          () -> threads().stream()
              .filter(thread -> !before.contains(thread))
              .map(Thread::getName)
              .toList());
      awaitNone("the class loader of deployment " + deployment, () -> {
        System.gc();
        return loader.refersTo(null) ? List.of() : List.of("it is still reachable");
      });
    }
    parent.close();
  }

  private static Reference<ClassLoader> deploy(URLClassLoader loader, String... arguments)
      throws Exception {
    Thread thread = Thread.currentThread();
    ClassLoader former = thread.getContextClassLoader();
    thread.setContextClassLoader(loader);
    try (loader) {
      loader
          .loadClass(Container.class.getPackageName() + ".Application")
          .getMethod("main", String[].class)
          .invoke(null, (Object) arguments);
    } finally {
      thread.setContextClassLoader(former);
    }
    return new WeakReference<>(loader);
  }

  /** Returns the threads, apart from those that the JVM starts for itself. */
  private static List<Thread> threads() {
    ThreadGroup group = Thread.currentThread().getThreadGroup();
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> group.parentOf(thread.getThreadGroup()))
        .toList();
  }

  private static void awaitNone(String what, Supplier<List<String>> leftovers)
      throws InterruptedException {
    long limit = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
    for (List<String> left = leftovers.get(); !left.isEmpty(); left = leftovers.get()) {
      if (System.nanoTime() - limit > 0) {
        throw new AssertionError("the application has left " + what + ": " + left);
      }
      Thread.sleep(50);
    }
  }
}
