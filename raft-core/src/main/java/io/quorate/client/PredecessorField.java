// SPDX-License-Identifier: Apache-2.0
package io.quorate.client;

import io.quorate.client.ClientResponse.Outcome;
import io.quorate.model.Bytes;
import io.quorate.wire.ClientFieldNumbers;
import io.quorate.wire.Fields;
import io.quorate.wire.WireReader;
import io.quorate.wire.WireWriter;

/**
 * The field that names the command which must be ahead of this one in the log. It has the
 * difference (4) between their numbers. In an answer, it is empty and says that the server has not
 * passed on that command.
 */
public final class PredecessorField {
  private static final int NUMBER = ClientFieldNumbers.PREDECESSOR;
  private static final Fields ADJACENT = Fields.NONE.with(NUMBER, encode(1));
  private static final Fields MISSING = Fields.NONE.with(NUMBER, Bytes.EMPTY);
  private static final Bytes REASON = Bytes.utf8("it waits for an earlier command of this client");

  private PredecessorField() {}

  /** Returns these fields and this one. */
  public static Fields addTo(Fields fields, int distance) {
    return distance == 1 && fields.isEmpty() ? ADJACENT : fields.with(NUMBER, encode(distance));
  }

  private static Bytes encode(int distance) {
    return new WireWriter(Integer.BYTES).putInt(distance).toBytes();
  }

  /** Returns the difference to the number of a command's predecessor, or 0 if it names none. */
  public static int distanceIn(ClientRequest request) {
    Bytes value = request.fields().get(NUMBER);
    return value == null ? 0 : new WireReader(value, "the predecessor of a command").getInt();
  }

  /** Returns the answer to a command that has come too early. */
  public static ClientResponse missing(Outcome outcome) {
    return new ClientResponse(outcome, 0, 0, REASON, MISSING);
  }

  /** Returns whether an answer only says that the command has come too early. */
  public static boolean isMissing(ClientResponse response) {
    return response.fields().get(NUMBER) != null;
  }
}
