// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.store;

/** A shell: an object of a JDK's class that passes each call on. {@link Shells} creates them. */
public interface Tracked {
  /** What a shell passes its calls to. */
  interface Source {
    /** Returns an object of the class that the shell's {@link Kind} names as its view. */
    Object view();
  }

  /** Returns the store of this collection, or a view if it shows a range of one. */
  Source quorateSource();
}
