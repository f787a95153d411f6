// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal;

import static java.util.Objects.requireNonNull;

import io.quorate.rehearsal.process.LaunchOptions;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * A build of your application: its class path, and the names of its state machine and its codec. It
 * needs no code for the rehearsal, and may contain any Quorate from preview 10 on. An object is
 * immutable.
 *
 * <p>A name is {@code com.acme.Seats} for a constructor, or {@code com.acme.Seats#create} for a
 * static method or field. None of them need be public. {@code Codec#utf8}, {@code Codec#int64} and
 * {@code Codec#bytes} name the codecs of the library. A {@code TypedStateMachine} needs no names of
 * codecs.
 *
 * <p>An application of the Spring Boot starter needs no names. The rehearsal finds the beans of its
 * state machine and its codec, and creates them without starting Spring. Their parameters can be
 * other components of the application, a {@code MeterRegistry} and a {@code Path}.
 *
 * <p>The rehearsal looks for components and {@code @Bean} methods in the application's own classes,
 * and in the libraries below the package of the main class. Without a bean {@code Codec<C>}, it
 * takes the starter's JSON codec. It ignores profiles and conditions. The rehearsal refuses a bean
 * that has injected fields, setters or settings, or a {@code @PostConstruct} method. It also
 * refuses a {@code DurableStateMachine} unless its only argument is a {@code Path}.
 *
 * <p>If you name no codec, two more rules hold:
 *
 * <ul>
 *   <li>The rehearsal makes up samples of new commands. For each kind of command, field and enum
 *       constant that only the new release has, it creates a command with a value such as 1 or
 *       {@code "a"}. It does so for records, but not for the elements of a collection. If it cannot
 *       create a sample, or the new release refuses the sample, the report has a note. Give your
 *       own sample with {@code --new-command} in that case. It makes up samples of the parts that
 *       only the old release has in the same way, and reports those that {@code validate} accepts.
 *   <li>The rehearsal ignores the fields of a result that are null, 0, false or empty. So it
 *       reports a new field only once that field has another value, and it does not report a change
 *       from null to 0.
 * </ul>
 */
public final class Release {
  private final LaunchOptions launch;

  private Release(LaunchOptions launch) {
    this.launch = launch;
  }

  /**
   * Returns the release on a class path, which contains Quorate too. The form is that of
   * {@code java -cp}, such as {@code app.jar:lib/*}. The jar of a Spring Boot application works
   * too.
   */
  public static Release of(String classPath) {
    return of(entriesOf(classPath));
  }

  /** Returns the release in these jars and directories; see {@link #of(String)}. */
  public static Release of(Path... classPath) {
    return of(Stream.of(classPath).map(Path::toString));
  }

  /** Returns the release on the class path and the module path of this JVM. */
  public static Release ofThisJvm() {
    Stream<String> modules = entriesOf(System.getProperty("jdk.module.path", ""))
        .flatMap(entry -> new File(entry).isDirectory()
            ? Stream.of(entry, entry + File.separator + "*")
            : Stream.of(entry));
    return of(Stream.concat(entriesOf(System.getProperty("java.class.path", "")), modules)
        .filter(entry -> entry.endsWith("*") || new File(entry).exists()));
  }

  private static Stream<String> entriesOf(String path) {
    return Stream.of(path.split(File.pathSeparator, -1)).filter(entry -> !entry.isEmpty());
  }

  private static Release of(Stream<String> classPath) {
    Path javaHome = Path.of(System.getProperty("java.home"));
    return new Release(
        new LaunchOptions(classPath.distinct().toList(), javaHome, List.of(), "", "", ""));
  }

  /**
   * Names a constructor, a static method or a static {@code Supplier} that creates an empty state
   * machine. For a state on disk, give the constructor or the method one {@code Path}: it gets an
   * empty temporary directory. The rehearsal creates several state machines in each JVM.
   */
  public Release stateMachine(String name) {
    return named(name, launch.codec(), launch.resultCodec());
  }

  /** Names the codec of the commands. */
  public Release codec(String name) {
    return named(launch.stateMachine(), name, launch.resultCodec());
  }

  /**
   * Names the codec of the results. If both releases have one, results are compared by their bytes.
   * Otherwise they are compared by their elements or their fields, and by their {@code toString} if
   * the fields are not accessible.
   */
  public Release resultCodec(String name) {
    return named(launch.stateMachine(), launch.codec(), name);
  }

  private Release named(String stateMachine, String codec, String resultCodec) {
    return new Release(new LaunchOptions(
        launch.classPath(),
        launch.javaHome(),
        launch.options(),
        requireNonNull(stateMachine),
        requireNonNull(codec),
        requireNonNull(resultCodec)));
  }

  /**
   * Sets the options of the release's JVM, such as {@code -Xmx8g}. The JVM runs in a temporary
   * directory, so paths must be absolute.
   */
  public Release jvmOptions(String... options) {
    return on(launch.javaHome(), List.of(options));
  }

  /** Sets the JDK of the release. The default is that of this JVM. */
  public Release javaHome(Path directory) {
    return on(requireNonNull(directory), launch.options());
  }

  private Release on(Path javaHome, List<String> options) {
    return new Release(new LaunchOptions(
        launch.classPath(),
        javaHome,
        options,
        launch.stateMachine(),
        launch.codec(),
        launch.resultCodec()));
  }

  /** Returns the facts for a run beside another release, whose names replace missing ones. */
  LaunchOptions beside(Release other) {
    LaunchOptions theirs = other.launch;
    Release complete = named(
        launch.stateMachine().isEmpty() ? theirs.stateMachine() : launch.stateMachine(),
        launch.codec().isEmpty() ? theirs.codec() : launch.codec(),
        launch.resultCodec().isEmpty() ? theirs.resultCodec() : launch.resultCodec());
    return complete.launch;
  }
}
