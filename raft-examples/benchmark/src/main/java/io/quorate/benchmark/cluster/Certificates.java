// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.cluster;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Makes a CA and one certificate for all servers, with OpenSSL. */
final class Certificates {
  private static final String REQUEST =
      "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 90 ";

  private Certificates() {}

  static void writeTo(Path directory) throws IOException {
    request(directory, "-subj /CN=ca -keyout ca.key -out ca.crt");
    request(
        directory,
        "-subj /CN=servers -keyout tls.key -out tls.crt -CA ca.crt -CAkey ca.key"
            + " -addext basicConstraints=CA:false -addext subjectAltName=DNS:n0,DNS:n1,DNS:n2");
  }

  private static void request(Path directory, String arguments) throws IOException {
    Process openssl = new ProcessBuilder((REQUEST + arguments).split(" ", -1))
        .directory(directory.toFile())
        .redirectErrorStream(true)
        .start();
    String output = new String(openssl.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (openssl.onExit().join().exitValue() != 0) {
      throw new IOException("cannot make a certificate, which needs OpenSSL 3: " + output);
    }
  }
}
