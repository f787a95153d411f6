// SPDX-License-Identifier: Apache-2.0
package io.quorate.client;

import io.quorate.model.Bytes;
import io.quorate.session.SessionDecision.KeyRefused;
import io.quorate.text.FailureReason;
import java.util.regex.Pattern;

/**
 * The causes that preview 10 tells or finds only in words. The next release deletes this class, its
 * test and the calls of its methods, and inlines the constants, which its clients and its CLI
 * search for.
 */
public final class Preview10Texts {
  public static final String UNKNOWN_NAME = "the servers have no ";
  public static final String RESPONSE_TOO_LARGE = "a response of ";
  public static final String OTHER_CLUSTER = " belongs to another cluster";
  public static final String CERTIFICATE = "the certificate";
  public static final String START_SERVER = "Start it, or check its network.";
  public static final String CHECK_SERVER = "Check its process, its disk and its network.";
  public static final String AFTER_LINK_REASON = ").";
  public static final String RESULT_REFUSED =
      "the command was applied, but the codec has refused its result: ";

  /** The words that an exception adds to its reason, and that the client's exception adds again. */
  private static final Pattern OF_TYPE = Pattern.compile(
      "^the (state machine could not apply the command|command may or may not be applied): "
          + "|: try again later$");

  private static final Pattern UNREADABLE =
      Pattern.compile("\\S+ (com\\.fasterxml(?!\\S+Definition)|null is no call)");

  private Preview10Texts() {}

  /** Returns a response of preview 10 as this release would have sent it. */
  public static ClientResponse read(ClientResponse response) {
    return switch (response.outcome()) {
      case FAILED, REFUSED, UNKNOWN, OVERLOADED, TRY_AGAIN -> {
        String text = OF_TYPE.matcher(response.content().toUtf8()).replaceFirst("");
        FailureReason reason = reasonIn(response.outcome(), text);
        yield new ClientResponse(
            response.outcome(),
            response.index(),
            response.term(),
            Bytes.utf8(text),
            reason == FailureReason.OTHER
                ? response.fields()
                : ReasonField.addTo(response.fields(), reason, 0));
      }
      default -> response;
    };
  }

  private static FailureReason reasonIn(ClientResponse.Outcome outcome, String text) {
    if (outcome == ClientResponse.Outcome.REFUSED) {
      return text.contains(UNKNOWN_NAME) ? FailureReason.UNKNOWN_QUERY : FailureReason.OTHER;
    } else if (text.equals(KeyRefused.REUSED.reason())) {
      return FailureReason.KEY_REUSED;
    }
    return UNREADABLE.matcher(text).lookingAt() ? FailureReason.UNREADABLE : FailureReason.OTHER;
  }

  /** Returns whether the failure in the header of a response says that it exceeds a frame. */
  public static boolean isTooLarge(String failure) {
    return failure.startsWith(RESPONSE_TOO_LARGE);
  }

  /** Returns the advice about a failed command, for a group in which no server is missing. */
  public static String adviceWhileAllRun(String advice) {
    return advice.replace(
        "Start the missing servers.", "All servers run, so look at their findings.");
  }

  /** Returns the refusal of a key that has room after this time, as the guards have frozen it. */
  public static String keysFullFor(long millis) {
    return "a key ends in " + millis + " ms, but now " + KeyRefused.NO_ROOM.reason();
  }
}
