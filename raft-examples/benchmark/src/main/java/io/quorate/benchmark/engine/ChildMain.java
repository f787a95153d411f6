// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.engine;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;

/** The main class of a {@link ChildJvm}. */
public final class ChildMain {
  private ChildMain() {}

  public static void main(String[] args) {
    OutputStream answers = System.out;
    System.setOut(System.err); // Libraries print there too.
    try {
      Object host = ChildMain.<ChildJvm.Start<?>>read(System.in).start();
      serve(host, answers);
      if (host instanceof AutoCloseable resource) {
        resource.close();
      }
      System.exit(0);
    } catch (Throwable e) {
      fail(e);
    }
  }

  /** Only reads on this thread, so that it sees the end of the input during a long call too. */
  private static void serve(Object host, OutputStream answers)
      throws IOException, ClassNotFoundException {
    Executor worker = Executors.newSingleThreadExecutor(task -> new Thread(task, "load"));
    try {
      while (true) {
        Call<Object, ?> call = read(System.in);
        worker.execute(() -> answer(call, host, answers));
      }
    } catch (EOFException _) {
      // The parent has closed the input, or has ended.
    }
  }

  private static void answer(Call<Object, ?> call, Object host, OutputStream answers) {
    try {
      write(answers, call.on(host));
    } catch (Throwable e) {
      fail(e);
    }
  }

  /** Ends this child at once, so that its parent's next call fails. */
  public static void fail(Throwable failure) {
    failure.printStackTrace();
    Runtime.getRuntime().halt(1);
  }

  static void write(OutputStream pipe, Object value) throws IOException {
    ObjectOutputStream out = new ObjectOutputStream(pipe);
    out.writeObject(value);
    out.flush();
  }

  @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // Both ends run the same code.
  static <T> T read(InputStream pipe) throws IOException, ClassNotFoundException {
    return (T) new ObjectInputStream(pipe).readObject();
  }
}
