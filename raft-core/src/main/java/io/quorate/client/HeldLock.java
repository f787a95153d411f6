// SPDX-License-Identifier: Apache-2.0
package io.quorate.client;

import io.quorate.model.Bytes;
import io.quorate.wire.WireReader;
import io.quorate.wire.WireWriter;
import java.util.List;
import java.util.Locale;

/** The holder of a lock or an election of the structures, as servers tell it. */
public record HeldLock(
    String name, long fence, String label, Kind kind, long leaseLeftMillis, int waiters) {
  /** Largest number of holders in an answer. */
  public static final int MAX_PAGE = 1000;

  private static final List<Kind> KINDS = List.of(Kind.values());

  /** What holds a lock. The position is the form on the wire. */
  public enum Kind {
    /** A thread. */
    LOCK,
    ELECTION,
    HANDLE,
    /** A handle whose release takes effect after a delay. */
    RELEASED;

    /** Returns the name in the output of the command line. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public boolean isHandle() {
    return kind == Kind.HANDLE;
  }

  public static Bytes write(List<HeldLock> page) {
    WireWriter out = new WireWriter();
    out.putList(page, held -> {
      out.putText(held.name)
          .putLong(held.fence)
          .putText(held.label)
          .putByte(KINDS.indexOf(held.kind));
      out.putLong(held.leaseLeftMillis).putInt(held.waiters);
    });
    return out.toBytes();
  }

  public static List<HeldLock> read(Bytes page) {
    WireReader in = new WireReader(page, "a list of locks");
    return in.getList(() -> new HeldLock(
        in.getText(), in.getLong(), in.getText(), kindOf(in.getByte()), in.getLong(), in.getInt()));
  }

  /** Takes a kind of a later release for a plain lock, so that the listing still works. */
  private static Kind kindOf(int code) {
    return code >= 0 && code < KINDS.size() ? KINDS.get(code) : Kind.LOCK;
  }
}
