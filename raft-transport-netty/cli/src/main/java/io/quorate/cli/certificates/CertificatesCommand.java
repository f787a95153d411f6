// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.certificates;

import static io.quorate.cli.certificates.Folder.OWN;
import static io.quorate.cli.certificates.Folder.TRUSTED;

import io.quorate.cli.console.UsageException;
import io.quorate.text.Printable;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore.PrivateKeyEntry;
import java.security.cert.X509Certificate;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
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

  @Option(
      names = "--days",
      description =
          "Validity of the certificates. Default: that of a renewed certificate, or else 3650.")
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
    boolean isNew = isFirst && Files.notExists(key);
    require(
        !isFirst || isNew || authorityFile != null,
        key + " exists, and its old certificates would stay valid: choose another directory for a"
            + " new authority, or name that file with --authority to reuse it");
    if (isNew) {
      Authority.create(key);
    }
    require(
        Files.exists(key),
        root + " is not empty, and the key of its authority is not in " + key
            + ": name that file with --authority, or choose a new directory for a new cluster");
    Authority authority = Authority.read(key);
    X509Certificate signer = authority.certificate();
    require(
        authority.daysLeft() > 0,
        "the authority " + key + " ends on " + endOf(signer)
            + ": choose a new directory for a new one");
    if (isFirst) {
      new Folder(root).write(TRUSTED, "CERTIFICATE", signer.getEncoded());
    }
    requireInUse(root, names.keySet(), key, signer);
    for (Map.Entry<String, String> name : names.entrySet()) {
      Folder folder = new Folder(root.resolve(name.getKey()));
      PrivateKeyEntry own = authority.issue(name.getKey(), name.getValue(), daysFor(folder));
      // During a rotation, an existing file names both authorities.
      if (folder.read(TRUSTED).isEmpty()) {
        folder.write(TRUSTED, "CERTIFICATE", signer.getEncoded());
      }
      folder.write("tls.key", "PRIVATE KEY", own.getPrivateKey().getEncoded());
      folder.write(OWN, "CERTIFICATE", own.getCertificate().getEncoded());
    }
    PrintWriter out = spec.commandLine().getOut();
    out.println((isNew ? "Created the new" : "Reused the existing") + " authority " + key + " ("
        + Printable.of(signer.getSubjectX500Principal().getName()) + "), which expires on "
        + endOf(signer) + ".");
    out.println("Wrote " + names.keySet() + " in " + root + ". Give each owner only its folder.");
    for (Folder folder : foldersIn(root)) {
      String owner = String.valueOf(folder.path().getFileName());
      String note = names.containsKey(owner) ? "" : " (not renewed)";
      folder
          .own()
          .ifPresent(own ->
              out.println("  " + Printable.line(owner) + " expires on " + endOf(own) + note));
    }
    out.println("Keep " + key + " secret and off the servers. Later calls need it.");
    out.flush();
    return 0;
  }

  /** Refuses the authority of another cluster, and one that a rotation has retired. */
  private static void requireInUse(Path root, Set<String> owners, Path key, X509Certificate signer)
      throws IOException {
    require(
        new Folder(root).read(TRUSTED).contains(signer),
        key + " is not the authority of " + root.resolve(TRUSTED)
            + ": name the right file with --authority");
    for (Folder folder : foldersIn(root)) {
      List<X509Certificate> trusted = folder.read(TRUSTED);
      boolean isNamed = owners.contains(String.valueOf(folder.path().getFileName()));
      require(
          !folder.hasLeft(signer) && (!isNamed || trusted.isEmpty() || trusted.contains(signer)),
          folder.path() + " has changed from " + key
              + " to another authority: use the directory of that one");
    }
  }

  private int daysFor(Folder folder) throws IOException {
    return spec.commandLine().getParseResult().hasMatchedOption("--days")
        ? days
        : folder.own().map(Authority::daysOf).orElse(days);
  }

  private static LocalDate endOf(X509Certificate certificate) {
    return LocalDate.ofInstant(certificate.getNotAfter().toInstant(), ZoneOffset.UTC);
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
        owner.matches("(?i)(?!ca\\.crt$)[a-z0-9][\\w.@-]*+"),
        "\"" + owner + "\" cannot name a folder: use letters, digits and the signs _.@-");
    require(
        !name.startsWith("dns:") || owner.matches("(?i)[a-z0-9-]++(\\.[a-z0-9][a-z0-9-]*+)*+"),
        "\"" + owner + "\" is no DNS name, which keytool demands: use letters, digits and hyphens,"
            + " or create the certificates with OpenSSL");
    require(names.put(owner, name) == null, "two owners would share the folder " + owner);
    Folder folder = new Folder(root.resolve(owner));
    X509Certificate earlier = folder.own().orElse(null);
    if (earlier != null) {
      Collection<List<?>> present = earlier.getSubjectAlternativeNames();
      String value = name.substring(name.indexOf(':') + 1);
      require(
          present != null && present.stream().anyMatch(one -> one.contains(value)),
          folder.path()
              + " has another role: renew a client with --client, an operator with --operator,"
              + " and a server with its id");
    }
  }

  private static boolean isEmpty(Path directory) throws IOException {
    try (Stream<Path> files = Files.exists(directory) ? Files.list(directory) : Stream.of()) {
      return files.findAny().isEmpty();
    }
  }

  private static List<Folder> foldersIn(Path root) throws IOException {
    try (Stream<Path> files = Files.list(root)) {
      return files
          .filter(Files::isDirectory)
          .sorted()
          .map(Folder::new)
          .filter(Folder::isReadable)
          .toList();
    }
  }

  private static void require(boolean holds, String mistake) {
    if (!holds) {
      throw new UsageException(mistake);
    }
  }
}
