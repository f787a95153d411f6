// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.state;

/** The name of a lock. An election is a lock too, and has names of its own. */
public record LockName(boolean isElection, String name) implements Comparable<LockName> {
  // Logs and snapshots store these prefixes, and the servers recognise such elections by them.
  private static final String PROCESS = "\0process ";
  private static final String REGISTRATION = PROCESS + "registration ";

  public LockName {
    Bounds.name(name);
  }

  /** Returns the election whose only candidate stands for the life of a process. */
  public static LockName ofProcess(long owner, long number) {
    return new LockName(true, PROCESS + Long.toHexString(owner) + "/" + number);
  }

  /** Returns the election of one registration. */
  public static LockName ofRegistration(long owner, long number) {
    return new LockName(true, REGISTRATION + Long.toHexString(owner) + "/" + number);
  }

  public boolean isOfRegistration() {
    return isElection && name.startsWith(REGISTRATION);
  }

  public boolean isOfProcess() {
    return isElection && name.startsWith(PROCESS);
  }

  static LockName read(Decoder in) {
    return new LockName(in.flag(), in.text());
  }

  Encoder write(Encoder out) {
    return out.flag(isElection).text(name);
  }

  @Override
  public int compareTo(LockName other) {
    int order = name.compareTo(other.name);
    return order != 0 ? order : Boolean.compare(isElection, other.isElection);
  }

  @Override
  public String toString() {
    if (isOfRegistration()) {
      return "the lease of a registration";
    }
    return isOfProcess()
        ? "the lease of this process"
        : (isElection ? "the election \"" : "the lock \"") + name + "\"";
  }
}
