// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal.driver;

import static io.quorate.rehearsal.driver.LoggedCommand.readBytes;
import static java.util.Objects.requireNonNull;

import io.quorate.Codec;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Type;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Answers the {@linkplain Request requests} of a rehearsal. They come through a socket, because the
 * release and its JVM may print anything.
 */
public final class Driver {
  /** The classes that the JVM of a release needs, besides their nested ones. */
  public static final List<Class<?>> CLASSES = List.of(
      ApplicationClasses.class,
      Batch.class,
      CommandVariants.class,
      Driver.class,
      FileTrees.class,
      LoggedCommand.class,
      MachineFactory.class,
      NamedPart.class,
      Outcome.class,
      OutcomeTexts.class,
      Place.class,
      Pulse.class,
      Recoded.class,
      Recoder.class,
      Replica.class,
      Request.class,
      Slot.class,
      SpringBeans.class,
      SpringParts.class,
      ValueText.class,
      Variant.class);

  static final int MAX_CHARS = 2000;

  /** The state machine of {@code raft-json} that knows its codecs. */
  private static final String TYPED = "io.quorate.json.TypedStateMachine";

  private static final String SECOND_ATTEMPT = "rehearsal-large-stack";
  private static final int CLEANUP_MILLIS = 10_000;
  private static final int BUFFER_BYTES = 1 << 16;

  private final Map<Slot, Replica> replicas = new EnumMap<>(Slot.class);
  private final String cluster;
  private final long appliedIndex;
  private final MachineFactory stateMachine;
  private final Batch batch;
  private final Pulse pulse;

  private Driver(DataInput in, Pulse pulse) throws Exception {
    this.pulse = pulse;
    this.cluster = in.readUTF();
    String machine = in.readUTF();
    String codec = in.readUTF();
    String results = in.readUTF();
    this.appliedIndex = in.readLong();
    requireSupportedRelease();
    this.stateMachine = machine.isEmpty() ? new SpringParts() : new NamedPart(machine);
    Codec<Object> resultCodec = results.isEmpty() ? null : new NamedPart(results).codec();
    Object created = open(Slot.MAIN).machine();
    if (codec.isEmpty() && created.getClass().getName().equals(TYPED)) {
      this.batch = ofTypedMachine(created, pulse);
    } else if (codec.isEmpty()) {
      SpringParts spring = stateMachine instanceof SpringParts found ? found : new SpringParts();
      // Only the bean tells the type arguments of a generic class or a lambda.
      Type type = machine.isEmpty() ? spring.machineType() : created.getClass();
      this.batch = new Batch(spring.codec(type), resultCodec, spring.commandClass(type), pulse);
    } else {
      this.batch = new Batch(new NamedPart(codec).codec(), resultCodec, null, pulse);
    }
  }

  /** Preview 10 is the first release with the hooks that a {@link Replica} calls. */
  private static void requireSupportedRelease() {
    ClassLoader loader = Codec.class.getClassLoader();
    if (loader.getResource("io/quorate/runtime/hook/StateMachineHooks.class") == null) {
      throw new IllegalArgumentException("its Quorate is older than preview 10, which a rehearsal"
          + " cannot run. Rehearse the new release alone, or upgrade to preview 10 first");
    }
  }

  @SuppressWarnings("unchecked") // The codecs are those of this state machine.
  private static Batch ofTypedMachine(Object machine, Pulse pulse) throws Exception {
    Object service = machine.getClass().getMethod("service").invoke(machine);
    Codec<Object> commands = get(service, "commandCodec", Codec.class);
    Codec<Object> results = (Codec<Object>) (Codec<?>) Codec.bytes();
    return new Batch(commands, results, get(service, "commandType", Class.class), pulse);
  }

  /** {@code getMethod} would load the types of all methods, and so the optional transport. */
  private static <T> T get(Object target, String method, Class<T> result)
      throws ReflectiveOperationException {
    var getter = MethodHandles.publicLookup().bind(target, method, MethodType.methodType(result));
    return result.cast(
        MethodHandleProxies.asInterfaceInstance(Supplier.class, getter).get());
  }

  /** Reads a field for which the API of a typed service has no getter. */
  private static Object read(Object target, String name) throws ReflectiveOperationException {
    var field = target.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field.get(target);
  }

  /**
   * Takes the socket, the file of the {@link Pulse}, a number of identity hashes to draw, and the
   * temporary directory of the rehearsal.
   */
  public static void main(String[] args) throws IOException, InterruptedException {
    Thread worker = Thread.currentThread();
    Thread monitor = new Thread(() -> endWithParent(worker, Path.of(args[3])), "rehearsal-parent");
    monitor.setDaemon(true);
    monitor.start();
    System.setIn(InputStream.nullInputStream());
    // Two JVMs that do the same things get the same identity hashes, and would hide a dependence
    // on the order of a HashSet.
    for (int left = Integer.parseInt(args[2]); left > 0; left--) {
      int unused = System.identityHashCode(new Object());
    }
    try (SocketChannel socket = SocketChannel.open(UnixDomainSocketAddress.of(args[0]))) {
      serve(
          new DataInputStream(
              new BufferedInputStream(Channels.newInputStream(socket), BUFFER_BYTES)),
          Channels.newOutputStream(socket),
          new Pulse(Path.of(args[1])));
    } catch (IOException e) {
      // The parent may be dead, and the monitor then cleans up.
      monitor.join(CLEANUP_MILLIS);
      throw e;
    }
  }

  /**
   * Ends this JVM if the standard input has a byte, which asks where the release hangs, or if it
   * ends, because the parent was killed.
   */
  private static void endWithParent(Thread worker, Path workspace) {
    try {
      boolean isAsked = new FileInputStream(FileDescriptor.in).read() >= 0;
      ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
      if (isAsked) {
        Stream.of(worker.getStackTrace())
            .takeWhile(frame -> !isOurs(frame))
            .limit(10)
            .forEach(frame -> System.err.println("at " + frame));
      } else {
        FileTrees.delete(workspace);
      }
    } catch (IOException e) {
      // Nobody is left to tell.
    } finally {
      Runtime.getRuntime().halt(1);
    }
  }

  private static boolean isOurs(StackTraceElement frame) {
    return frame.getClassName().startsWith(Driver.class.getPackageName());
  }

  private static void serve(DataInput in, OutputStream socket, Pulse pulse) throws IOException {
    Driver driver = null;
    ByteArrayOutputStream answer = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(answer);
    while (true) {
      Request request = Request.valueOf(in.readUTF());
      Slot slot = Slot.valueOf(in.readUTF());
      pulse.beat();
      answer.reset();
      try {
        out.writeBoolean(true);
        driver = driver == null ? new Driver(in, pulse) : driver;
        driver.answer(request, slot, in, out);
      } catch (Throwable e) {
        answer.reset();
        out.writeBoolean(false);
        out.writeUTF(describe(e));
      }
      // An interrupt by the release would close the socket.
      Thread.interrupted();
      answer.writeTo(socket);
    }
  }

  private void answer(Request request, Slot slot, DataInput in, DataOutput out) throws Exception {
    switch (request) {
      case START -> {
        Object machine = replica(slot).machine();
        boolean isTyped = machine.getClass().getName().equals(TYPED);
        out.writeInt(replica(slot).version());
        out.writeBoolean(isTyped);
        out.writeBoolean(isTyped
            && (Boolean) read(read(read(machine, "service"), "settings"), "hasClients"));
        out.writeBoolean(replica(slot).hasRules());
        out.writeUTF(System.getProperty("java.specification.version"));
      }
      case OPEN -> open(slot);
      case RESTORE ->
        out.writeUTF(restore(slot, Path.of(in.readUTF()), in.readLong(), Place.read(in)));
      case SNAPSHOT -> {
        Path file = Path.of(in.readUTF());
        Place place = Place.read(in);
        pulse.beatAt(place.index());
        out.writeBoolean(replica(slot).snapshot(file, place));
      }
      case DIGEST -> out.writeLong(replica(slot).digest());
      case LOAD -> batch.load(in);
      case APPLY -> batch.apply(slot, replica(slot), out);
      case DESCRIBE -> batch.describe(slot, in.readInt(), out);
      case RECODE -> batch.recode(out);
      case READ -> batch.read(in, out);
      case VARIANTS -> batch.listVariants(out);
      case DECODE -> out.writeBoolean(batch.passes(readBytes(in), command -> {}));
      case VALIDATE ->
        out.writeBoolean(
            batch.passes(readBytes(in), c -> replica(slot).machine().validate(c)));
      case CLOSE -> close(slot);
    }
  }

  private Replica replica(Slot slot) {
    return requireNonNull(replicas.get(slot));
  }

  private Replica open(Slot slot) throws Exception {
    close(slot);
    replicas.put(slot, new Replica(stateMachine, cluster, appliedIndex, pulse));
    return replica(slot);
  }

  private String restore(Slot slot, Path file, long offset, Place place) throws Exception {
    pulse.beatAt(place.index());
    Replica replica = open(slot);
    try {
      replica.restore(file, offset, place);
      return "";
    } catch (Throwable e) {
      String failure = describe(e);
      if (!failure.contains("StackOverflowError")
          || Thread.currentThread().getName().equals(SECOND_ATTEMPT)) {
        return failure;
      }
      // A server also repeats such a restore with a larger stack.
      var again = new FutureTask<>(() -> restore(slot, file, offset, place));
      new Thread(null, again, SECOND_ATTEMPT, 256 << 20).start();
      return again.get();
    }
  }

  private void close(Slot slot) throws Exception {
    Replica replica = replicas.remove(slot);
    if (replica != null) {
      replica.close();
    }
  }

  /** Returns an exception, its cause, and the place in the release that has thrown it. */
  static String describe(Throwable thrown) {
    Throwable failure = thrown instanceof InvocationTargetException call && call.getCause() != null
        ? call.getCause()
        : thrown;
    StackTraceElement[] frames = failure.getStackTrace();
    if (failure instanceof IllegalArgumentException && frames.length > 0 && isOurs(frames[0])) {
      return shorten(withoutNoise(String.valueOf(failure.getMessage())));
    }
    String place = Stream.of(frames)
        .takeWhile(frame -> !isOurs(frame))
        .filter(frame -> frame.getModuleName() == null)
        .findFirst()
        .map(frame -> " (" + frame.getFileName() + ":" + frame.getLineNumber() + ")")
        .orElse("");
    Throwable cause = failure.getCause();
    String text = withoutNoise(failure.toString());
    String message = cause == null ? null : cause.getMessage();
    boolean isTold = cause == null || (message != null && text.contains(withoutNoise(message)));
    return shorten(text + place + (isTold ? "" : ", caused by " + withoutNoise("" + cause)));
  }

  /** Removes Jackson's position in bytes that the reader of a report cannot see. */
  private static String withoutNoise(String message) {
    return message.replaceAll("\\s{0,9}at \\[Source: [^\\]]{0,999}\\]", "");
  }

  static String shorten(String text) {
    return text.length() <= MAX_CHARS ? text : text.substring(0, MAX_CHARS) + "...";
  }
}
