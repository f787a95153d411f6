// SPDX-License-Identifier: Apache-2.0
package io.quorate.client;

import io.quorate.model.Bytes;
import io.quorate.model.internal.Cursor;
import io.quorate.wire.ClientFieldNumbers;
import io.quorate.wire.Fields;

/**
 * The field with the text of a {@link Cursor}. The content of a request or a response has its index
 * too, so a release that does not know the field works with the bare index.
 *
 * <p>A response has the field after changes, after a query that wants it, and after a command in a
 * forked log. The client can make the cursor of any other command, whose response stays small.
 */
public final class CursorField {
  private CursorField() {}

  /** Returns the fields of a request with this cursor, which may be empty. */
  public static Fields of(String cursor, boolean wantsCursor) {
    Fields fields =
        wantsCursor ? Fields.NONE.with(ClientFieldNumbers.CURSOR_WANTED, Bytes.EMPTY) : Fields.NONE;
    return cursor.isEmpty() ? fields : fields.with(ClientFieldNumbers.CURSOR, Bytes.utf8(cursor));
  }

  public static boolean isWantedBy(ClientRequest request) {
    return request.fields().get(ClientFieldNumbers.CURSOR_WANTED) != null;
  }

  public static ClientResponse addTo(ClientResponse response, String cursor) {
    return response.withField(ClientFieldNumbers.CURSOR, Bytes.utf8(cursor));
  }

  /** Returns the cursor among these fields, or else the bare index. */
  public static Cursor in(Fields fields, long index) {
    Bytes text = fields.get(ClientFieldNumbers.CURSOR);
    return text == null ? Cursor.bare(index) : Cursor.parse(text.toUtf8());
  }
}
