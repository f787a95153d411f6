// SPDX-License-Identifier: Apache-2.0
package io.quorate.log.index;

import java.io.IOException;
import java.util.List;

/**
 * The exact places of one group's entries in one segment. They only spare a reader the records of
 * other groups: it still verifies each record, and takes the group and the indexes from the record.
 *
 * <p>The places include entries that the group has removed, because only the {@link SparseIndex}
 * says what belongs to the log. From an anchor on, the first record of the group with an index of
 * the anchor's run is the right one.
 */
interface Extents {
  /**
   * A part of a segment that begins and ends with records of the group's entries.
   *
   * @param start offset of the first record
   * @param end offset behind the last record
   * @param lastIndex index of the last entry
   */
  record Extent(long start, long end, long lastIndex) {}

  /**
   * Returns the extents of the first {@link ExtentPage} that ends behind an anchor and has an
   * entry, or an empty list if there is none.
   *
   * @param anchor offset of the anchor
   */
  List<Extent> around(long anchor, long index) throws IOException;
}
