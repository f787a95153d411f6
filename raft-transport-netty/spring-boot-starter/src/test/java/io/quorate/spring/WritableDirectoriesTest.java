// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import io.quorate.RaftNode;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.ChildProcess;
import io.quorate.fixtures.Jvm;
import io.quorate.structures.Structures;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A process whose temporary directory and home cannot be written, not even by root. */
@Tag("slow")
class WritableDirectoriesTest {
  /** Runs the server for development, and then twice the server that the arguments describe. */
  static final class Main {
    public static void main(String[] properties) {
      Applications applications = new Applications();
      for (String[] given : List.of(new String[0], properties, properties)) {
        try (var application = applications.start(List.of(Stock.class), given)) {
          @SuppressWarnings("unchecked")
          RaftNode<Stock.Command, Boolean> node = application.getBean(RaftNode.class);
          node.propose(new Stock.Deliver("tea", 1)).join();
          node.snapshot().join();
          application.getBean(Structures.class).counter("runs").set(1);
          Stock stock = application.getBean(Stock.class);
          System.out.println("units: " + node.read(() -> stock.units("tea")).join());
        }
      }
    }
  }

  @Test
  void onlyTheDataDirectoryIsWritten(@TempDir Path directory) throws Exception {
    Path blocked = Files.createFile(directory.resolve("file")).resolve("directory");
    Path work = Files.createDirectory(directory.resolve("work"));
    Path data = directory.resolve("data");
    Path ofACrash = Files.createDirectories(data.resolve(".quorate-temporary-1"));
    Files.createFile(ofACrash.resolve("copy-of-ssl-bundle-raft.p12"));
    X509Bundle authority = new CertificateBuilder()
        .subject("CN=ca")
        .setIsCertificateAuthority(true)
        .buildSelfSigned();
    X509Bundle own =
        new CertificateBuilder().subject("CN=n1").addSanDnsName("n1").buildIssuedBy(authority);
    String bundle = "spring.ssl.bundle.pem.raft.";
    ProcessBuilder jvm = Jvm.quick(
            "-Djava.io.tmpdir=" + blocked,
            "-Duser.home=" + blocked,
            "-Dio.netty.native.workdir=" + blocked) // Netty would try /tmp next.
        .running(
            Main.class,
            "quorate.id=n1",
            "quorate.cluster=test",
            "quorate.seeds=n1=" + LoopbackPorts.reserveAddress(),
            "quorate.election-timeout=200ms",
            "quorate.data-directory=" + data,
            "quorate.ssl.bundle=raft",
            "quorate.transport.tls.open-ssl=false", // An option of TLS is valid beside a bundle.
            bundle + "keystore.certificate="
                + Files.writeString(directory.resolve("crt"), own.getCertificatePEM()),
            bundle + "keystore.private-key="
                + Files.writeString(directory.resolve("key"), own.getPrivateKeyPEM()),
            bundle + "truststore.certificate="
                + Files.writeString(directory.resolve("ca"), authority.getCertificatePEM()))
        .directory(work.toFile());
    assertThat(ChildProcess.run(jvm, Await.LIMIT).lines())
        .containsSubsequence("units: 1", "units: 1", "units: 2");
    assertThat(work).isEmptyDirectory();
    assertThat(data).isDirectoryNotContaining("glob:**.quorate-temporary-*");
  }
}
