// SPDX-License-Identifier: Apache-2.0
import org.jspecify.annotations.NullMarked;

/** Tests an upgrade on real data; start at {@code io.quorate.rehearsal.Rehearsal}. */
@NullMarked
module io.quorate.rehearsal {
  requires transitive io.quorate;
  requires static org.jspecify;

  exports io.quorate.rehearsal;
}
