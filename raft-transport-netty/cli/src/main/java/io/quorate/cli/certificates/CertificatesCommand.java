// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.certificates;

import io.quorate.cli.console.UsageException;
import io.quorate.spi.StorageDirectory;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.security.KeyStore.PrivateKeyEntry;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The command {@code certificates}. All checks precede the first write. */
@Command(
    name = "certificates",
    description = "Writes a folder with the files for mutual TLS for each server. The first call"
        + " also creates the authority, and the folders client and operator. A later call adds or"
        + " renews the folders that it names.")
public final class CertificatesCommand implements Callable<Integer> {
  private static final String CLIENT = "uri:quorate:client";
  private static final String OPERATOR = "uri:quorate:operator";
  private static final int MAX_DAYS = 3650;

  @Parameters(index = "0", paramLabel = "DIR", description = "Directory of the folders.")
  private Path directory = Path.of("");

  @Parameters(index = "1..*", paramLabel = "SERVER", description = "Ids of servers.")
  private List<String> servers = new ArrayList<>();

  @Option(names = "--client", paramLabel = "NAME", description = "A folder for a client.")
  private List<String> clients = new ArrayList<>();

  @Option(names = "--operator", paramLabel = "NAME", description = "A folder for an operator.")
  private List<String> operators = new ArrayList<>();

  @Option(
      names = "--authority",
      paramLabel = "FILE",
      description = "The authority's key, outside of DIR. Default: DIR-authority.p12.")
  private @Nullable Path authorityFile;

  @Option(names = "--days", description = "Validity of the certificates. Default: 3650.")
  private int days = MAX_DAYS;

  @Spec
  private CommandSpec spec;

  @Override
  public Integer call() throws IOException, GeneralSecurityException, InterruptedException {
    Path root = directory.toAbsolutePath().normalize();
    Path key = authorityFile == null ? Path.of(root + "-authority.p12") : authorityFile;
    require(
        !key.toAbsolutePath().normalize().startsWith(root),
        "the authority's key must lie outside of " + root + ", whose folders go to other machines");
    require(days > 0 && days <= MAX_DAYS, "--days must be 1 to " + MAX_DAYS);
    boolean isFirst = isEmpty(root);
    Map<String, String> names = names(root, isFirst);
    if (isFirst && Files.notExists(key)) {
      Authority.create(key);
    }
    require(
        Files.exists(key),
        root + " is not empty, and the key of its authority is not in " + key
            + ": name that file with --authority, or choose a new directory for a new cluster");
    Authority authority = Authority.read(key);
    Path trusted = root.resolve("ca.crt");
    if (isFirst) {
      write(root, "ca.crt", "CERTIFICATE", authority.certificate());
    }
    require(
        Files.exists(trusted) && Arrays.equals(read(trusted).getEncoded(), authority.certificate()),
        key + " is not the authority of " + trusted + ": name the right file with --authority");
    for (Map.Entry<String, String> name : names.entrySet()) {
      Path folder = root.resolve(name.getKey());
      PrivateKeyEntry own = authority.issue(name.getKey(), name.getValue(), days);
      // During a rotation, an existing file names both authorities.
      if (Files.notExists(folder.resolve("ca.crt"))) {
        write(folder, "ca.crt", "CERTIFICATE", authority.certificate());
      }
      write(folder, "tls.key", "PRIVATE KEY", own.getPrivateKey().getEncoded());
      write(folder, "tls.crt", "CERTIFICATE", own.getCertificate().getEncoded());
    }
    PrintWriter out = spec.commandLine().getOut();
    out.println("Wrote " + names.keySet() + " in " + root + ". Give each owner only its folder.");
    out.println("Keep " + key + " secret and off the servers. Later calls need it.");
    out.flush();
    return 0;
  }

  /** Returns the subject alternative name for each folder. */
  private Map<String, String> names(Path root, boolean isFirst)
      throws IOException, GeneralSecurityException {
    require(
        Stream.of(servers, clients, operators).anyMatch(list -> !list.isEmpty()),
        "name the ids of servers, a --client or an --operator");
    Map<String, String> names = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    for (String server : servers) {
      add(names, root, server, "dns:" + server);
    }
    for (String client : isFirst && clients.isEmpty() ? List.of("client") : clients) {
      add(names, root, client, CLIENT);
    }
    for (String operator : isFirst && operators.isEmpty() ? List.of("operator") : operators) {
      add(names, root, operator, OPERATOR);
    }
    return names;
  }

  private static void add(Map<String, String> names, Path root, String owner, String name)
      throws IOException, GeneralSecurityException {
    require(
        owner.matches("(?!ca\\.crt$)[A-Za-z0-9][A-Za-z0-9-]*+(\\.[A-Za-z0-9][A-Za-z0-9-]*+)*+"),
        "\"" + owner + "\" is no DNS name, which keytool demands: use letters, digits and hyphens,"
            + " or create the certificates with OpenSSL");
    require(names.put(owner, name) == null, "two owners would share the folder " + owner);
    Path earlier = root.resolve(owner).resolve("tls.crt");
    if (Files.exists(earlier)) {
      Collection<List<?>> present = read(earlier).getSubjectAlternativeNames();
      String value = name.substring(name.indexOf(':') + 1);
      require(
          present != null && present.stream().anyMatch(one -> one.contains(value)),
          earlier + " has another role: renew a client with --client, an operator with --operator,"
              + " and a server with its id");
    }
  }

  private static boolean isEmpty(Path directory) throws IOException {
    try (Stream<Path> files = Files.exists(directory) ? Files.list(directory) : Stream.of()) {
      return files.findAny().isEmpty();
    }
  }

  private static X509Certificate read(Path file) throws IOException, GeneralSecurityException {
    try (InputStream in = Files.newInputStream(file)) {
      return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in);
    }
  }

  /** Replaces a PEM file atomically, because a server may read it. Only this user can read it. */
  private static void write(Path folder, String file, String label, byte[] content)
      throws IOException {
    StorageDirectory.create(folder);
    String lines = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content);
    Path draft = Files.writeString(
        Files.createTempFile(folder, file, ".part"),
        "-----BEGIN " + label + "-----\n" + lines + "\n-----END " + label + "-----\n");
    Files.move(draft, folder.resolve(file), StandardCopyOption.ATOMIC_MOVE);
  }

  private static void require(boolean holds, String mistake) {
    if (!holds) {
      throw new UsageException(mistake);
    }
  }
}
