// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Await;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.fixtures.Authority;
import io.quorate.transport.netty.fixtures.Untimed;
import io.quorate.transport.netty.handshake.CertificateTrial;
import io.quorate.transport.netty.handshake.Dialer;
import io.quorate.transport.netty.handshake.RawEnd;
import io.quorate.transport.netty.threads.NetworkThread;
import io.quorate.transport.netty.threads.Threads;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class CertificateTrialTest {
  @Test
  @DisplayName(
      "a trial tells accepted certificates from refused ones, and a success causes no event")
  void outcomes(@TempDir Path root) throws Exception {
    Authority authority = new Authority();
    Authority other = new Authority();
    Path own = root.resolve("a");
    authority.issue(own, "a");
    authority.issue(root.resolve("b"), "b");
    try (TlsServers b = new TlsServers(root, List.of("b"), tls -> tls)) {
      assertThat(trial(own, b)).isEqualTo("accepted");
      assertThat(b.events("")).isZero();
      other.issue(own, "a");
      assertThat(trial(own, b)).startsWith("a refuses the certificate of b");
      Files.writeString(own.resolve("ca.crt"), authority.pem() + other.pem());
      assertThat(trial(own, b)).startsWith("b refuses the certificate of a");
    }
  }

  private static String trial(Path files, TlsServers servers) throws Exception {
    var settings = Untimed.settings("cluster");
    var target = servers.all.get(0).transport();
    var threads = Threads.tls("test");
    NetworkThread network = new NetworkThread("test");
    try {
      TlsLayer tls = TlsLayer.of(Authority.filesIn(files), NodeId.of("a"), threads);
      Dialer dialer =
          new Dialer(network, network.bootstrap(settings), settings, Runnable::run, tls);
      Result result = new Result(new CompletableFuture<>());
      var trial = new CertificateTrial(settings, NodeId.of("a"), target.self(), result);
      network.loop().execute(() -> dialer.dial(RawEnd.addressOf(target), trial, trial));
      return result.text.get(Await.LIMIT.toSeconds(), TimeUnit.SECONDS);
    } finally {
      network.shutdown();
      threads.shutdown();
    }
  }

  private record Result(CompletableFuture<String> text) implements CertificateTrial.Outcome {
    @Override
    public void accepted(@Nullable Instant end) {
      text.complete(end == null ? "plain" : "accepted");
    }

    @Override
    public void rejected(String why) {
      text.complete(why);
    }

    @Override
    public void undecided() {
      text.complete("undecided");
    }
  }
}
