// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.libraries;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLConnection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Properties;
import java.util.jar.Attributes;
import java.util.jar.Manifest;
import org.jspecify.annotations.Nullable;

/**
 * The versions of Netty and protobuf that the application's build has chosen.
 *
 * <p>Each version comes from the jar that supplies the classes. Netty's own {@code Version} class
 * would also report a second copy on the class path, and the copies that other libraries shade. A
 * version is unknown if the build has merged the jars and dropped their metadata.
 */
final class JarVersions {
  static final String COMMON = "netty-common";
  static final String BUFFER = "netty-buffer";
  static final String TRANSPORT = "netty-transport";
  static final String HANDLER = "netty-handler";
  static final String UNIX = "netty-transport-native-unix-common";
  static final String EPOLL = "netty-transport-classes-epoll";
  static final String NATIVE_EPOLL = "netty-transport-native-epoll";
  static final String PROTOBUF = "protobuf-java";

  private final ClassLoader loader;
  private final Map<String, String> versions = new LinkedHashMap<>();

  private JarVersions(ClassLoader loader) {
    this.loader = loader;
  }

  /** Returns the known versions by the name of the artifact. Loads no class of the libraries. */
  static Map<String, String> in(ClassLoader loader) {
    JarVersions jars = new JarVersions(loader);
    String processor = System.getProperty("os.arch").equals("aarch64") ? "aarch_64" : "x86_64";
    jars.addNetty(COMMON, "io/netty/util/NetUtil.class");
    jars.addNetty(BUFFER, "io/netty/buffer/ByteBuf.class");
    jars.addNetty(TRANSPORT, "io/netty/channel/Channel.class");
    jars.addNetty(HANDLER, "io/netty/handler/ssl/SslHandler.class");
    jars.addNetty(UNIX, "io/netty/channel/unix/Socket.class");
    jars.addNetty(EPOLL, "io/netty/channel/epoll/Epoll.class");
    jars.addNetty(
        NATIVE_EPOLL, "META-INF/native/libnetty_transport_native_epoll_" + processor + ".so");
    jars.addProtobuf();
    return Collections.unmodifiableMap(jars.versions);
  }

  private void addNetty(String artifact, String member) {
    try {
      Properties properties = new Properties();
      properties.load(readBeside(member, "META-INF/io.netty.versions.properties"));
      add(artifact, properties.getProperty(artifact + ".version"));
    } catch (IOException | IllegalArgumentException _) {
      // The version stays unknown.
    }
  }

  private void addProtobuf() {
    try {
      Attributes manifest = new Manifest(
              readBeside("com/google/protobuf/Message.class", "META-INF/MANIFEST.MF"))
          .getMainAttributes();
      if ("com.google.protobuf".equals(manifest.getValue("Bundle-SymbolicName"))) {
        add(PROTOBUF, manifest.getValue("Bundle-Version"));
      }
    } catch (IOException _) {
      // The version stays unknown.
    }
  }

  private void add(String artifact, @Nullable String version) {
    if (version != null && version.matches("\\d{1,4}\\.\\d{1,4}\\.\\d{1,4}(\\D.*)?")) {
      versions.put(artifact, version);
    }
  }

  /** Returns a file from the jar that supplies this member, or nothing if there is none. */
  private InputStream readBeside(String member, String file) throws IOException {
    String place = String.valueOf(loader.getResource(member));
    if (place.endsWith(member)) {
      String wanted = place.substring(0, place.length() - member.length()) + file;
      for (URL candidate : Collections.list(loader.getResources(file))) {
        if (candidate.toString().equals(wanted)) {
          URLConnection connection = candidate.openConnection();
          // The JDK's cache would keep the jar open after the application is undeployed.
          connection.setUseCaches(false);
          try (InputStream in = connection.getInputStream()) {
            return new ByteArrayInputStream(in.readAllBytes());
          }
        }
      }
    }
    return InputStream.nullInputStream();
  }
}
