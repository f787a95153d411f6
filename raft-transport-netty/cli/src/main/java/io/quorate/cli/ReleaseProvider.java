// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli;

import io.quorate.text.Release;
import picocli.CommandLine.IVersionProvider;

/** The answer to {@code --version}. Scripts may read its first two words. */
final class ReleaseProvider implements IVersionProvider {
  @Override
  public String[] getVersion() {
    return new String[] {"quorate 0.1 (" + Release.NAME + ")"};
  }
}
