// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.ui;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PageServerTest {
  private static PageServer on(String host) throws IOException {
    return new PageServer(new InetSocketAddress(host, 0), Map.of("state", query -> query));
  }

  private static String send(PageServer server, String request, String host) throws IOException {
    try (Socket socket =
        new Socket(InetAddress.getLoopbackAddress(), URI.create(server.url()).getPort())) {
      String head = request + " HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n";
      socket.getOutputStream().write(head.getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }

  @Test
  void onLoopbackItServesOnlyItsOwnNamesAndFiles() throws IOException {
    try (PageServer server = on("127.0.0.1")) {
      String root = URI.create(server.url()).getPath();
      assertThat(send(server, "GET " + root, "localhost:9"))
          .contains("default-src 'none'", "<title>");
      assertThat(send(server, "GET " + root + "state?a=1&b", "[::1]"))
          .endsWith("{\"a\":\"1\",\"b\":\"\"}");
      for (String foreign : List.of("other.example", "127.0.0.1.other.example", "")) {
        assertThat(send(server, "GET " + root + "state", foreign)).startsWith("HTTP/1.1 403");
      }
      assertThat(send(server, "POST " + root + "state", "localhost")).startsWith("HTTP/1.1 405");
      for (String path : List.of("PageServer.class", "../ui/main.js", "none.js")) {
        assertThat(send(server, "GET " + root + path, "localhost")).startsWith("HTTP/1.1 404");
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"127.0.0.1, localhost", "0.0.0.0, ops.example"})
  void everyPathNeedsTheToken(String address, String name) throws IOException {
    try (PageServer server = on(address)) {
      String root = URI.create(server.url()).getPath();
      assertThat(root).matches("/[0-9a-f]{32}/");
      assertThat(send(server, "GET " + root + "state", name)).startsWith("HTTP/1.1 200");
      String bare = root.substring(0, root.length() - 1);
      assertThat(send(server, "GET " + bare, name))
          .startsWith("HTTP/1.1 302")
          .contains("Location: " + root.substring(1) + "\r\n");
      for (String path : List.of(
          "/", "/state", bare + "0", bare.substring(0, 32), "/" + "0".repeat(32) + "/state")) {
        assertThat(send(server, "GET " + path, "localhost")).startsWith("HTTP/1.1 403");
      }
    }
  }
}
