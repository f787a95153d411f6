// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.seats;

import io.quorate.fixtures.Await;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;

/** An HTTP client of one server on this machine. */
record Client(int port) {
  private static final HttpClient HTTP = HttpClient.newHttpClient();

  /** Sends a request such as {@code PUT /seats/A1}, and returns the status code. */
  int status(String request, String body) throws IOException, InterruptedException {
    return call(request, body).statusCode();
  }

  /** Reads what is at a path such as {@code /seats}. */
  String get(String path) throws IOException, InterruptedException {
    return call("GET " + path, "").body();
  }

  /** Waits until the server can answer a read of this path. */
  void await(String path) {
    var _ = Await.value(() -> call("GET " + path, ""), answer -> answer.statusCode() == 200);
  }

  private HttpResponse<String> call(String request, String body)
      throws IOException, InterruptedException {
    String[] words = request.split(" ", 2);
    return HTTP.send(
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + words[1]))
            .method(words[0], BodyPublishers.ofString(body))
            .build(),
        BodyHandlers.ofString());
  }
}
