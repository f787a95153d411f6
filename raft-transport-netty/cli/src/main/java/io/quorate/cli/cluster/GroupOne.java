// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.cluster;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.IDefaultValueProvider;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The default of {@code --group} for the commands that are clients of the structures. */
public final class GroupOne implements IDefaultValueProvider {
  @Override
  public @Nullable String defaultValue(ArgSpec argument) {
    return argument instanceof OptionSpec option && option.longestName().equals("--group")
        ? "1"
        : null;
  }
}
