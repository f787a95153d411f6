// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import org.jspecify.annotations.Nullable;

/**
 * A reader cannot get all events after its cursor, so it must ask its query again with
 * {@link Caller#list}. {@link Caller#follow} does that by itself.
 */
public final class MissedEventsException extends RuntimeException {
  private static final long serialVersionUID = 1;

  MissedEventsException(String reason, @Nullable Throwable cause) {
    super(reason + ": ask the query again with list()", cause);
  }
}
