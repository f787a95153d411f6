// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.state;

/** The name of a lock. An election is a lock too, and has names of its own. */
public record LockName(boolean isElection, String name) implements Comparable<LockName> {
  private static final String PROCESS = "\0process ";

  public LockName {
    Bounds.name(name);
  }

  /** Returns the election whose only candidate stands for the life of a process. */
  public static LockName ofProcess(long owner, long number) {
    return new LockName(true, PROCESS + Long.toHexString(owner) + "/" + number);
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
    return isOfProcess()
        ? "the lease of this process"
        : (isElection ? "the election \"" : "the lock \"") + name + "\"";
  }
}
