// SPDX-License-Identifier: Apache-2.0
package io.quorate.wire;

/**
 * The numbers of all kinds of {@code ExtensionMessage}. A new kind takes the number after the
 * highest one. A released number never changes and is never used again, because servers of
 * different releases talk to each other. Each comment names the class that has the format.
 */
public final class ExtensionKinds {
  // Ping
  public static final int PING = 1;
  public static final int PING_ANSWER = 2;

  // StateCheck
  public static final int DIGEST_REPORT = 3;
  public static final int DIGEST_VERDICT = 4;

  // BacklogMessage
  public static final int BACKLOG_QUESTION = 5;
  public static final int BACKLOG_ANSWER = 6;

  // PatienceMessage
  public static final int COMMIT_DELAY = 7;

  // RelayedStatus
  public static final int STATUS_QUESTION = 12;
  public static final int STATUS_ANSWER = 13;

  // WaitMessage
  public static final int WAIT_QUESTION = 14;
  public static final int WAIT_CHALLENGE = 15;
  public static final int WAIT_SERVING = 16;
  public static final int WAIT_WAITING_TOO = 17;
  public static final int WAIT_APPLYING = 18;
  public static final int WAIT_SUPPORT = 19;

  // GroupDataMessage
  public static final int GROUP_DATA_QUESTION = 20;
  public static final int GROUP_DATA_ANSWER = 21;

  // WaitMessage
  public static final int WAIT_OFFER = 22;
  public static final int WAIT_REPLACED = 23;

  // ReadQuestion
  public static final int READ_QUESTION = 24;

  private ExtensionKinds() {}
}
