// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.RaftNode;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.Tls;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(180)
class CertificatesCommandTest {
  private final String address = LoopbackPorts.reserveAddress();
  private Path home;
  private Path tls;
  private Path authority;

  @BeforeEach
  void choosePaths(@TempDir Path directory) {
    home = directory;
    tls = home.resolve("tls");
    authority = home.resolve("tls-authority.p12");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      node_1                  | no DNS name
      ../n1                   | cannot name a folder
      n1,OU=x                 | cannot name a folder
      --client=a+OU=x         | cannot name a folder
      --client=CA.crt         | cannot name a folder
      n1 N1                   | share the folder
      operator                | share the folder
      n1 --days=0             | --days
      --days=1                | name the ids
      n1 --authority=DIR/key  | outside of
      """)
  void aMistakeWritesNothing(String words, String cause) {
    assertRefused(certificates(words.replace("DIR", tls.toString()).split(" ", -1)), cause);
    assertThat(home).isEmptyDirectory();
  }

  @Test
  void aLaterCallNeverCreatesASecondAuthority() throws IOException {
    Files.createDirectories(tls.resolve("n1"));
    assertRefused(certificates("n2"), "--authority");
    assertThat(authority).doesNotExist();
    assertThat(tls.resolve("n2")).doesNotExist();
  }

  @Test
  void anEmptyDirectoryDoesNotReuseAnAuthorityByAccident() throws IOException {
    Files.writeString(authority, "the key of the last rotation");

    assertRefused(certificates("n1"), "--authority to reuse it");
    assertThat(tls).doesNotExist();
  }

  @Test
  void anEmbeddedLockRunLeavesTheLaunchMechanismAlone() {
    assertThat(Quorate.run("lock", "run", "--no-such-flag")).isEqualTo(2);
    assertThat(System.getProperty("jdk.lang.Process.launchMechanism")).isNull();
  }

  @Test
  @Tag("slow")
  void aRenewalKeepsTheValidityAndRefusesARetiredAuthority() throws Exception {
    Run first = certificates("--client=billing_api", "--operator=ann@example.com", "--days=30");
    assertThat(first.out()).contains("Created the new authority", "(CN=Quorate authority ");
    Instant end = endOf("billing_api");

    Run renewal = certificates("--client=billing_api");
    assertThat(renewal.out())
        .contains("Reused the existing authority", "(CN=Quorate authority ")
        .containsPattern("billing_api expires on [-\\d]+\\R")
        .containsPattern("ann@example.com expires on [-\\d]+ \\(not renewed\\)");
    assertThat(endOf("billing_api")).isBetween(end, end.plus(Duration.ofHours(2)));
    assertThat(home.toFile().list()).containsExactlyInAnyOrder("tls", "tls-authority.p12");

    Path next = home.resolve("next");
    Run.of("certificates", next.toString(), "--client=billing_api", "--operator=ann");
    Path trusted = tls.resolve("billing_api/ca.crt");
    Files.write(trusted, Files.readAllBytes(next.resolve("ca.crt")), APPEND);
    Files.copy(
        next.resolve("billing_api/tls.crt"), tls.resolve("billing_api/tls.crt"), REPLACE_EXISTING);
    assertRefused(certificates("--client=billing_api"), "to another authority");
    assertRefused(certificates("n4"), "to another authority");
    Files.delete(tls.resolve("billing_api/tls.crt"));
    Files.copy(next.resolve("ca.crt"), trusted, REPLACE_EXISTING);
    assertRefused(certificates("--client=billing_api"), "to another authority");
  }

  @Test
  @Tag("slow")
  void noCertificateOutlastsItsAuthority() throws Exception {
    assertRefused(certificates("n1", "--authority=" + authorityFor(-1)), "ends on");
    assertThat(tls).doesNotExist();

    assertThat(certificates("--client=a", "--authority=" + authorityFor(3)).code())
        .isZero();
    X509Certificate signer = certificateIn(tls.resolve("ca.crt"));
    assertThat(endOf("a"))
        .isBetween(Instant.now().plus(Duration.ofDays(1)), signer.getNotAfter().toInstant());
  }

  /** Returns an authority that has begun a year ago, and ends in this number of days. */
  private Path authorityFor(int days) throws Exception {
    Path file = home.resolve("ca" + days + ".p12");
    Path keytool = Path.of(System.getProperty("java.home"), "bin", "keytool");
    List<String> command = new ArrayList<>(List.of("" + keytool, "-keystore", "" + file));
    command.addAll(List.of(
        ("-genkeypair -keyalg EC -storepass unprotected -alias ca -dname CN=old -ext bc:c -startdate -365d -validity "
                + (365 + days))
            .split(" ")));
    assertThat(new ProcessBuilder(command).start().waitFor()).isZero();
    return file;
  }

  private Instant endOf(String owner) throws Exception {
    return certificateIn(tls.resolve(owner).resolve("tls.crt")).getNotAfter().toInstant();
  }

  private static X509Certificate certificateIn(Path file) throws Exception {
    try (InputStream in = Files.newInputStream(file)) {
      return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in);
    }
  }

  @Test
  void anEmptyPathDoesNotTurnTlsOff() {
    assertRefused(Run.of("status", "--cluster=a", "--server=" + address, "--tls="), "is empty");
  }

  @Test
  @Tag("thorough")
  @DisabledOnOs(OS.WINDOWS)
  void eachOwnerGetsItsRoleAndCanBeRenewedWhileTheServerRuns() throws Exception {
    assertThat(certificates("n1").code()).isZero();
    NodeId id = NodeId.of("n1");
    try (var node = RaftNode.builder(new Lengths(1), Codec.utf8())
        .transport(NettyTransport.builder("texts", id)
            .listen(address)
            .tls(Tls.mutual(tls.resolve("n1")))
            .build())
        .dataDirectory(home.resolve("data"))
        .config(Steady.ALONE)
        .seeds(Map.of(id, address))
        .start()) {
      Await.until(() -> node.health().ready());
      node.propose("abc").join();
      assertThat(snapshotAs("client").err()).contains("may not administer");
      assertThat(snapshotAs("operator").code()).isZero();

      String key = Files.readString(tls.resolve("operator/tls.key"));
      assertRefused(certificates("operator"), "another role");
      assertThat(certificates("--operator=operator").code()).isZero();
      assertThat(tls.resolve("operator/tls.key")).content().isNotEqualTo(key);
      assertThat(snapshotAs("operator").code()).isZero();
    }
    KeyStore keys = KeyStore.getInstance(authority.toFile(), "unprotected".toCharArray());
    assertThat(Collections.list(keys.aliases())).containsExactly("ca");
    for (Path secret : new Path[] {authority, tls.resolve("n1/tls.key")}) {
      assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(secret)))
          .isEqualTo("rw-------");
    }

    // The directory now belongs to another authority.
    Files.writeString(tls.resolve("ca.crt"), Files.readString(tls.resolve("n1/tls.crt")));
    assertRefused(certificates("n2"), "is not the authority");
  }

  private Run snapshotAs(String owner) {
    return Run.of(
        "snapshot",
        "n1",
        "--group=0",
        "--timeout=60s",
        "--cluster=texts",
        "--server=" + address,
        "--tls=" + tls.resolve(owner));
  }

  private Run certificates(String... words) {
    return Run.of(Stream.concat(Stream.of("certificates", tls.toString()), Stream.of(words))
        .toArray(String[]::new));
  }

  private static void assertRefused(Run run, String cause) {
    assertThat(run.err()).contains(cause);
    assertThat(run.code()).isEqualTo(2);
  }
}
