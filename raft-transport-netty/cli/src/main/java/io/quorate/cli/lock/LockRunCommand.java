// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.lock;

import io.quorate.CommandFailedException;
import io.quorate.NodeStoppedException;
import io.quorate.RaftException;
import io.quorate.cli.cluster.ClusterCommand;
import io.quorate.cli.cluster.GroupOne;
import io.quorate.cli.console.ArgumentConverters;
import io.quorate.cli.console.Output;
import io.quorate.cli.console.UsageException;
import io.quorate.concurrent.Waits;
import io.quorate.model.Bytes;
import io.quorate.structures.LeasedLock;
import io.quorate.structures.LockHandle;
import io.quorate.structures.RemoteStructures;
import io.quorate.structures.Structures;
import io.quorate.transport.netty.RaftClient;
import java.io.IOException;
import java.nio.charset.Charset;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code lock run}. */
@Command(
    name = "run",
    customSynopsis = "quorate lock run [OPTIONS] NAME -- COMMAND...",
    description = "Runs a program while it holds a lock, with the rights of a client. The program"
        + " gets the token in QUORATE_FENCING_TOKEN, and is stopped if the lock is in doubt.",
    footer = {
      "",
      "Exit codes: that of the program, or 2 a wrong argument, 75 the lock is taken, 124 the lock"
          + " was in doubt, 125 the cluster has refused or not answered, 127 the program cannot"
          + " be started."
    },
    defaultValueProvider = GroupOne.class,
    exitCodeOnExecutionException = 125)
public final class LockRunCommand extends ClusterCommand {
  private static final int TAKEN = 75; // EX_TEMPFAIL of sysexits.h
  private static final int IN_DOUBT = 124;
  private static final int CANNOT_START = 127;

  /** After so many slow or failed tries, a host with a bad link lets the others have the lock. */
  private static final int FIRST_RENEWALS = 3;

  @Parameters(index = "0", paramLabel = "NAME", description = "Name of the lock.")
  private String name;

  @Parameters(
      index = "1..*",
      arity = "1..*",
      paramLabel = "COMMAND",
      description = "Program and its arguments, which no shell interprets.")
  private List<String> command;

  @Option(
      names = "--wait",
      paramLabel = "TIME",
      converter = ArgumentConverters.Time.class,
      description = "Longest wait for a lock that is taken, such as 5m, or 0. Default: no limit.")
  private Duration wait = ChronoUnit.FOREVER.getDuration();

  @Option(
      names = "--hold-at-least",
      paramLabel = "TIME",
      converter = ArgumentConverters.Time.class,
      description = "Keep the lock for this time after the program's start, even if the program"
          + " and this command end sooner. Default: 0.")
  private Duration minimum = Duration.ZERO;

  @Option(
      names = "--lease",
      paramLabel = "TIME",
      converter = ArgumentConverters.Time.class,
      description = "Lease of the lock, from 1s to 1h. Without a renewal, the program gets SIGTERM"
          + " after half of it, and SIGKILL after four fifths. Default: 30s.")
  private Duration lease = Duration.ofSeconds(30);

  private final SignalShell shell = new SignalShell();
  private long waitingSince;

  @Override
  public Integer call() throws Exception {
    List<String> words = spec.root().commandLine().getParseResult().originalArgs();
    if (!words.subList(words.indexOf("--") + 1, words.size()).equals(command)) {
      throw new UsageException("write the options and one NAME, then --, and then the COMMAND");
    } else if (lease.toSeconds() < 1 || lease.compareTo(Duration.ofHours(1)) > 0) {
      throw new UsageException("--lease must be from 1s to 1h");
    } else if (isDamaged(name) || command.stream().anyMatch(LockRunCommand::isDamaged)) {
      throw new UsageException("an argument has bytes that Java cannot pass on in this locale: set"
          + " LC_ALL=C.UTF-8, or move the argument into a script");
    }
    return super.call();
  }

  /** Java decodes an argument by the locale, and encodes it so for the program. */
  private static boolean isDamaged(String argument) {
    Charset locale = Charset.forName(System.getProperty("sun.jnu.encoding", "UTF-8"));
    return argument.indexOf(0xFFFD) >= 0 || !locale.newEncoder().canEncode(argument);
  }

  @Override
  public int run(RaftClient<Bytes, Bytes> client) throws Exception {
    try (Structures structures = RemoteStructures.connect(cluster(), lease, this::configure)) {
      // With a lease of its own, only Renewals renews the handle.
      LeasedLock lock =
          ArgumentConverters.checked("NAME", () -> structures.leasedLock(name)).withLease(lease);
      // A wait for the lock would hide a wrong address.
      awaitFirstAnswer(client, structures.counter("-").getAsync());
      try (shell;
          Signals signals = new Signals(Signals.FORWARDED)) {
        shell.report(signals.seen); // The shell starts now, so that it delays no program.
        return waitAndRun(lock, signals);
      }
    } catch (IllegalArgumentException e) {
      throw new UsageException(Output.reasonOf(e));
    }
  }

  private int waitAndRun(LeasedLock lock, Signals signals) throws Exception {
    waitingSince = System.nanoTime();
    while (!signals.firstExitCode.isDone()) {
      LockHandle handle = acquire(lock, signals).orElse(null);
      if (handle == null) {
        break;
      }
      Renewals renewals = confirm(lock, handle, signals);
      if (renewals != null) {
        return runHolding(handle, renewals, signals);
      }
    }
    return signals.firstExitCode.getNow(TAKEN);
  }

  private Duration waitLeft() {
    return wait.minusNanos(System.nanoTime() - waitingSince);
  }

  private boolean isWaitOver() {
    return waitLeft().compareTo(Duration.ZERO) <= 0;
  }

  private void throwUnlessWaitGoesOn(RaftException failure) {
    if (isWaitOver()
        || failure instanceof CommandFailedException
        || failure instanceof NodeStoppedException) {
      throw failure;
    }
  }

  private Optional<LockHandle> acquire(LeasedLock lock, Signals signals) {
    try {
      // A timed wait takes a slow cluster for a lock that is taken, so it must not be the only try.
      Optional<LockHandle> handle = lock.tryAcquire();
      if (handle.isPresent() || isWaitOver()) {
        return handle;
      }
    } catch (RaftException e) {
      throwUnlessWaitGoesOn(e);
    }
    CompletableFuture<Optional<LockHandle>> granted = lock.tryAcquireAsync(waitLeft());
    var _ = Waits.join(CompletableFuture.anyOf(granted, signals.firstExitCode));
    if (granted.cancel(false)) {
      return Optional.empty();
    }
    Optional<LockHandle> handle = Waits.join(granted);
    if (handle.isEmpty()) {
      var _ = lock.getHolder(); // It throws if an outage has used up the time.
    }
    return handle;
  }

  /** Returns after a timely first renewal, or gives the lock up and returns null. */
  private @Nullable Renewals confirm(LeasedLock lock, LockHandle handle, Signals signals) {
    // Renewals never shorten a lease, so the minimum also holds if this process dies.
    Duration first = minimum.compareTo(lease) > 0 ? minimum : lease;
    boolean mustRelease = true;
    try {
      for (int i = 0; i < FIRST_RENEWALS && mustRelease && !signals.firstExitCode.isDone(); i++) {
        try {
          Renewals renewals = Renewals.begin(lock, handle, lease, first);
          String doubt = renewals.doubt();
          mustRelease = doubt != null && !renewals.isRevoked();
          if (doubt == null) {
            return renewals;
          } else if (isWaitOver()) {
            throw new IllegalStateException("the program was not started, because " + doubt);
          }
        } catch (RaftException e) {
          throwUnlessWaitGoesOn(e);
        }
      }
      return null;
    } finally {
      if (mustRelease) {
        release(handle, Duration.ZERO);
      }
    }
  }

  private int runHolding(LockHandle handle, Renewals renewals, Signals signals) throws Exception {
    long heldUntil = System.nanoTime();
    try {
      if (signals.firstExitCode.isDone()) {
        return Waits.join(signals.firstExitCode);
      }
      try (Signals stops = new Signals(Signals.JOB_CONTROL);
          ProcessTree program = ProcessTree.start(command, handle.getFence(), stops, shell)) {
        heldUntil = System.nanoTime() + minimum.toNanos();
        String doubt = new Supervisor(program, renewals, signals, stops, shell).awaitEnd();
        return doubt == null
            ? program.exitCode()
            : fail(IN_DOUBT, "the program has ended, but its lock was in doubt: " + doubt);
      }
    } catch (IOException e) {
      // Ctrl-C, whose code is 130, can end the child before it has become the program.
      return shell.report(signals.seen) ? 130 : fail(CANNOT_START, Output.reasonOf(e));
    } finally {
      release(handle, Duration.ofNanos(Math.max(0, heldUntil - System.nanoTime())));
    }
  }

  private void release(LockHandle handle, Duration delay) {
    try {
      if (!handle.releaseAfter(delay)) {
        output.warn("the lock had ended before its release");
      }
    } catch (RuntimeException e) {
      output.warn("the lock may stay taken until its lease ends: " + Output.reasonOf(e));
    }
  }

  private int fail(int code, String reason) {
    Output.printError(spec.commandLine(), output.isJson(), reason, code);
    return code;
  }
}
