// SPDX-License-Identifier: Apache-2.0
package io.quorate.wire;

/**
 * The numbers of all {@link Fields} in the requests of clients and in their responses. Both share
 * one range, so that a number has one meaning. A released number never changes and is never used
 * again, such as 23, 24, 32, 33 and 42. Each comment names the class that has the format.
 */
public final class ClientFieldNumbers {
  // RequestFlag, in requests
  public static final int SKIP_CHECKS = 20;
  public static final int NAMED_BACKUP_SERVER = 21;
  public static final int UNCONFIRMED_BACKUP = 22;

  // IdentityFields, in requests and responses
  public static final int IDENTITY = 30;

  // IdentityFields, in responses
  public static final int LISTED_IDENTITIES = 31;

  // PendingChange, in responses
  public static final int PENDING_CHANGES = 36;

  // ReleaseField, in responses
  public static final int RELEASE = 39;

  // PredecessorField, in requests and responses
  public static final int PREDECESSOR = 40;

  // ReasonField, in responses
  public static final int REASON = 41;

  // AdministrationField, in responses
  public static final int CLOSED_ADMINISTRATION = 45;

  // CursorField, in requests and responses
  public static final int CURSOR = 46;

  // CursorField, in requests
  public static final int CURSOR_WANTED = 47;

  // IdempotencyKeyField, required in requests
  public static final int IDEMPOTENCY_KEY = Fields.FIRST_REQUIRED;

  // WatchTimeoutField, required in requests
  public static final int WATCH_TIMEOUT = Fields.FIRST_REQUIRED + 1;

  // IdentityFields, required in requests
  public static final int DEMANDED_IDENTITY = Fields.FIRST_REQUIRED + 10;

  private ClientFieldNumbers() {}
}
