// SPDX-License-Identifier: Apache-2.0
package io.quorate.jobs;

import io.quorate.fixtures.Await;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import org.jspecify.annotations.Nullable;

/** Single requests to a server of the scheduler. */
final class Http {
  private static final HttpClient CLIENT =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private Http() {}

  /** Returns the body of a request for a new job, as a client of the first release writes it. */
  static String submit(String queue, String payload, int maxAttempts) {
    return "{\"queue\":\"%s\",\"payload\":\"%s\",\"priority\":0,\"maxAttempts\":%s}"
        .formatted(queue, payload, maxAttempts);
  }

  static boolean isReady(int port) throws InterruptedException {
    var answer = tryOnce(port, "/actuator/health/readiness", null, "none");
    return answer != null && answer.statusCode() == 200;
  }

  /** Sends a POST, or without a body a GET. Returns null if the server does not answer. */
  static @Nullable HttpResponse<String> tryOnce(
      int port, String path, @Nullable String json, String key) throws InterruptedException {
    HttpRequest.Builder request = HttpRequest.newBuilder(
            URI.create("http://127.0.0.1:" + port + path))
        .timeout(Await.LIMIT)
        .headers("Content-Type", "application/json", "Idempotency-Key", key);
    if (json != null) {
      request.POST(BodyPublishers.ofString(json));
    }
    try {
      return CLIENT.send(request.build(), BodyHandlers.ofString());
    } catch (IOException _) {
      return null;
    }
  }
}
