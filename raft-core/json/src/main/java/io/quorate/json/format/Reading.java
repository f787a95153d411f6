// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format;

/**
 * How a walk gets at the parts of an object. Each result has the very parts of the object, so the
 * walk must ask again for those.
 */
public interface Reading {
  /** The reading of objects that nothing changes meanwhile. */
  Reading DIRECT = new Reading() {};

  /** Returns an object of the same class, of which only the fields may be read. */
  default Object fieldsOf(Object value) {
    return value;
  }

  /**
   * Returns a value of the same {@link Layout.Kind}. A collection or a map may only be iterated.
   */
  default Object contentOf(Object value) {
    return value;
  }
}
