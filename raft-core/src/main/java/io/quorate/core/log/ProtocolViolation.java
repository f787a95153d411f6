// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.log;

/**
 * An input that contradicts the protocol, such as two leaders of one term or a conflict with a
 * committed entry. The server stops, because more work could spread the damage.
 */
public final class ProtocolViolation extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final String what;

  public ProtocolViolation(String what) {
    super(what);
    this.what = what;
  }

  public String what() {
    return what;
  }
}
