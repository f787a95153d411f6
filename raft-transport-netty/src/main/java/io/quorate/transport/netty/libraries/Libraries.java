// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.libraries;

import static io.quorate.transport.netty.libraries.JarVersions.BUFFER;
import static io.quorate.transport.netty.libraries.JarVersions.COMMON;
import static io.quorate.transport.netty.libraries.JarVersions.EPOLL;
import static io.quorate.transport.netty.libraries.JarVersions.HANDLER;
import static io.quorate.transport.netty.libraries.JarVersions.NATIVE_EPOLL;
import static io.quorate.transport.netty.libraries.JarVersions.PROTOBUF;
import static io.quorate.transport.netty.libraries.JarVersions.TRANSPORT;
import static io.quorate.transport.netty.libraries.JarVersions.UNIX;

import com.google.protobuf.DiscardUnknownFieldsParser;
import io.quorate.text.Release;
import io.quorate.text.SafeLogger;
import io.quorate.transport.netty.proto.Hello;
import io.quorate.transport.netty.proto.Introduction;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The versions of Netty and protobuf with which the transport works. With other versions, a class
 * or a method would be missing, perhaps only in the first handshake. So the start checks them.
 */
public final class Libraries {
  /** The libraries of this JVM. */
  public static final Libraries PRESENT =
      new Libraries(JarVersions.in(Libraries.class.getClassLoader()));

  private static final SafeLogger LOG = SafeLogger.of(Libraries.class);

  private static final String SUPPORTED_NETTY =
      "Netty 4.2, with the same version for all of its jars";
  private static final String SUPPORTED_PROTOBUF = "protobuf-java 3.25 and 4.x (from 4.27.4)";

  private final Map<String, String> versions;

  /** Creates an object for these versions, by the name of the artifact. */
  Libraries(Map<String, String> versions) {
    this.versions = versions;
  }

  /**
   * Checks the libraries, and runs the start of a transport or a client on a thread of its own.
   *
   * @throws IOException if the libraries cannot work; the message names the versions that were
   *     found and those that are supported
   */
  public <T> T start(boolean usesTls, ClassLoaderLeakGuard.Start<T> start) throws IOException {
    Release.logOnce();
    List<String> jars = usedJars(usesTls);
    checkNetty(jars);
    checkProtobuf();
    if (!haveOneVersion(jars)) {
      LOG.warn("Netty's jars differ in their versions: {}. Import its netty-bom", found(jars));
    }
    try {
      return ClassLoaderLeakGuard.run(start);
    } catch (LinkageError e) {
      throw new IOException(refusalOfNetty(usedJars(true)) + " (" + e + ")", e);
    }
  }

  /** Returns the jars of Netty that are used. */
  private static List<String> usedJars(boolean usesTls) {
    return usesTls
        ? List.of(COMMON, BUFFER, TRANSPORT, HANDLER)
        : List.of(COMMON, BUFFER, TRANSPORT);
  }

  private void checkNetty(List<String> jars) throws IOException {
    for (String jar : jars) {
      String version = versions.get(jar);
      if (version != null && (isBefore(version, 4, 2, 0) || !isBefore(version, 5, 0, 0))) {
        throw new IOException(refusalOfNetty(jars));
      }
    }
  }

  private String refusalOfNetty(List<String> jars) {
    return "Quorate cannot run with " + found(jars) + ". It supports " + SUPPORTED_NETTY
        + ". Import io.netty:netty-bom in your build to choose one version";
  }

  private void checkProtobuf() throws IOException {
    String version = versions.get(PROTOBUF);
    String refusal = "Quorate cannot run with " + found(List.of(PROTOBUF)) + ". It supports "
        + SUPPORTED_PROTOBUF;
    // The first releases of 4.x lack classes that the generated code of 3.25 extends.
    if (version != null
        && (isBefore(version, 3, 25, 0)
            || (!isBefore(version, 4, 0, 0) && isBefore(version, 4, 27, 4)))) {
      throw new IOException(refusal);
    }
    try {
      Sample.writeAndRead();
    } catch (LinkageError e) {
      throw new IOException(refusal + " (" + e + ")", e);
    }
  }

  /** Uses the generated code. As a class of its own, it is linked only when it is called. */
  private static final class Sample {
    static void writeAndRead() throws IOException {
      Hello hello = Hello.newBuilder()
          .setIntroduction(Introduction.newBuilder().setGroup(1))
          .build();
      var _ = DiscardUnknownFieldsParser.wrap(Hello.parser()).parseFrom(hello.toByteArray());
    }
  }

  /**
   * Returns why the jars of epoll must not be used, or null. They call Netty's internal methods,
   * and their native code can crash the JVM, so even another patch version is too much.
   */
  @Nullable
  public String whyEpollDoesNotFit() {
    List<String> jars = List.of(COMMON, BUFFER, TRANSPORT, UNIX, EPOLL, NATIVE_EPOLL);
    return haveOneVersion(jars)
        ? null
        : "its jars differ in their versions: " + found(jars) + ". Import io.netty:netty-bom";
  }

  private boolean haveOneVersion(List<String> jars) {
    return jars.stream().map(versions::get).filter(Objects::nonNull).distinct().count() <= 1;
  }

  private String found(List<String> jars) {
    return jars.stream()
        .map(jar -> jar + " " + versions.getOrDefault(jar, "(missing, or of an unknown version)"))
        .collect(Collectors.joining(", "));
  }

  private static boolean isBefore(String version, int... limit) {
    int[] numbers = Arrays.stream(version.split("\\D", -1))
        .limit(3)
        .mapToInt(Integer::parseInt)
        .toArray();
    return Arrays.compare(numbers, limit) < 0;
  }
}
