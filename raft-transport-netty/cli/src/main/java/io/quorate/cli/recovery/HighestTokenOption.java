// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.recovery;

import io.quorate.Recovery;
import io.quorate.model.GroupId;
import io.quorate.spi.LogStorage;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The option by which an operator chooses the fencing tokens after a repair. */
@NullMarked
final class HighestTokenOption {
  /** Limit of {@link Recovery#continueTokensAfter}, which is checked here before any change. */
  private static final long MAX = 1L << 52;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  private long token;

  @Option(
      names = "--highest-token",
      paramLabel = "N",
      description = "Highest fencing token that other systems have seen. Needs --data."
          + " The tokens continue above it, and above the clock in milliseconds since 1970.")
  void set(long value) {
    if (value < 1 || value > MAX) {
      throw new ParameterException(
          command.commandLine(), "--highest-token is " + value + ", must be from 1 to " + MAX);
    }
    token = value;
  }

  /** Refuses the option for a command that changes no data directory. */
  void requireAbsent() {
    if (token != 0) {
      throw new ParameterException(
          command.commandLine(), "--highest-token needs --data, on a stopped server");
    }
  }

  /** Returns whether the next leader after this term could have a token that others have seen. */
  boolean isAbove(long term) {
    return token > term;
  }

  /** Makes the tokens of a group that has just been repaired continue above the value. */
  void applyTo(Path directory, GroupId group) throws IOException {
    if (token != 0) {
      Recovery.continueTokensAfter(directory, group, token);
    }
  }

  /** Does the same in a log that is open. */
  void applyTo(LogStorage log, GroupId group) throws IOException {
    if (token != 0) {
      Recovery.continueTokensAfter(log, group, token);
    }
  }
}
