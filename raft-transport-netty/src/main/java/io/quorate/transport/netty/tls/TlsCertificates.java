// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.tls;

import io.quorate.model.Finding;
import io.quorate.model.NodeId;
import io.quorate.text.Printable;
import io.quorate.text.SafeLogger;
import io.quorate.transport.netty.connection.FrameHandler;
import io.quorate.transport.netty.settings.TlsFiles;
import io.quorate.transport.netty.tls.CertificateExpiry.Monitored;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/** The certificates in use. They are replaced when their files change. */
final class TlsCertificates {
  private static final SafeLogger LOG = SafeLogger.of(TlsCertificates.class);
  /** Small, because the quorum may wait for the new certificate. */
  private static final int MAX_CALLS_BETWEEN_TRIES = 4;

  private final TlsFiles files;
  private final @Nullable NodeId self;
  private volatile TlsContexts current;

  /** State of the files when they were last read, successfully or not. */
  private List<String> stateRead;

  /** State of the files at the last call of {@link #refresh}. */
  private List<String> stateSeen;

  /** Reason why the files could not be used when they were last read, or null. */
  private volatile @Nullable String failure;

  /** Number of calls of {@link #refresh} after which unusable files are tried again. */
  private int callsBetweenTries;

  private int callsSinceTry;

  /** Time after which a client logs its next warning of an expiry. */
  private Instant warnAfter = Instant.MIN;

  private final AtomicLong reloads = new AtomicLong();

  /** Reads the files; see {@link TlsContexts#load}. */
  TlsCertificates(TlsFiles files, @Nullable NodeId self) throws IOException {
    this.files = files;
    this.self = self;
    this.stateRead = state();
    this.stateSeen = stateRead;
    this.current = TlsContexts.load(files, self);
    logClientWarning(Instant.now());
  }

  TlsFiles files() {
    return files;
  }

  long reloads() {
    return reloads.get();
  }

  /** Returns the certificates for new connections. May be called by any thread. */
  TlsContexts current() {
    return current;
  }

  /** Returns a finding if the certificate expires soon, or if it cannot be replaced; or null. */
  @Nullable
  Finding findExpiry(NodeId server) {
    return CertificateExpiry.find(server, current.monitored(), failure, Instant.now());
  }

  /** Returns a client's warning of an expiry, or null. */
  @Nullable
  String clientWarning(Instant now) {
    return CertificateExpiry.warnClient(current.monitored(), now);
  }

  /**
   * Warns once a day and at the expiry, because a client has no findings. Returns whether it did.
   */
  boolean logClientWarning(Instant now) {
    String warning = self == null && now.isAfter(warnAfter) ? clientWarning(now) : null;
    if (warning == null) {
      return false;
    }
    warnAfter = current.monitored().stream()
        .map(Monitored::end)
        .filter(end -> !end.isBefore(now))
        .reduce(now.plus(Duration.ofDays(1)), BinaryOperator.minBy(Instant::compareTo));
    LOG.warn("{} The client reads new files by itself.", warning);
    return true;
  }

  /** Returns the likely reason why the other end has rejected the certificate of this end. */
  String explainRejection(Instant now) {
    List<Monitored> monitored = current.monitored();
    Monitored own = monitored.get(0);
    for (Monitored one : monitored) {
      if (one.file().equals(own.file()) && now.isAfter(one.end())) {
        return (one.equals(own)
                ? "the certificate"
                : "the certificate of the authority " + Chains.subject(one.certificate()))
            + " in " + one.file() + " expired at " + one.end();
      }
    }
    return "it probably does not trust the issuer "
        + Printable.of(own.certificate().getIssuerX500Principal().getName())
        + " of the certificate in " + own.file() + ", unless it is overloaded or stopping";
  }

  /**
   * Reads the files if they have changed. Must be called regularly, by one thread at a time.
   *
   * <p>Certificate and key may be written one after the other. So a change counts only if the next
   * call finds the same state of the files.
   *
   * <p>Files that could not be used are tried again. The clock of this server may be behind the
   * start of a certificate's validity, or a disk may work again. The tries back off, because each
   * may derive keys from passwords on a thread that handshakes need.
   *
   * @return whether the files have changed and were read
   */
  boolean refresh() {
    List<String> state = state();
    boolean isComplete = state.equals(stateSeen);
    boolean isNew = isComplete && !state.equals(stateRead);
    stateSeen = state;
    if (isNew || (isComplete && failure != null && ++callsSinceTry >= callsBetweenTries)) {
      callsBetweenTries = isNew ? 1 : Math.min(2 * callsBetweenTries, MAX_CALLS_BETWEEN_TRIES);
      callsSinceTry = 0;
      stateRead = state;
      read(isNew);
    }
    logClientWarning(Instant.now());
    return isNew;
  }

  private void read(boolean isNew) {
    try {
      // The first try has logged the warnings of these files.
      current = isNew ? TlsContexts.load(files, self) : TlsContexts.load(files, self, again -> {});
      failure = null;
      warnAfter = Instant.MIN;
      reloads.incrementAndGet();
      LOG.info(
          "new connections use the new certificate in {}, and trust the authorities {}",
          files.certificate(),
          current.trust().describe());
    } catch (Throwable e) {
      // Also an error, for example if there is no memory. Otherwise the executor would never call
      // again.
      String why = FrameHandler.describe(e);
      if (isNew || !why.equals(failure)) {
        LOG.warn("the old certificate stays in use: {}", why);
      }
      failure = why;
    }
  }

  private List<String> state() {
    return files.all().stream().map(TlsCertificates::state).toList();
  }

  private static String state(Path file) {
    try {
      BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
      return attributes.lastModifiedTime() + " " + attributes.size() + " " + attributes.fileKey();
    } catch (IOException _) {
      return "not readable";
    }
  }
}
