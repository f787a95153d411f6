// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.health;

import io.quorate.model.Finding;
import io.quorate.model.NodeId;
import io.quorate.session.KeyLimits;
import io.quorate.session.KeyTableCapacity;
import io.quorate.text.FindingKind;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import org.jspecify.annotations.Nullable;

/** The finding that a group will soon refuse commands with new idempotency keys, or does so. */
final class KeyTableFullFinding {
  private static final String KIND = FindingKind.KEYS_LOW.id();
  private static final String NEARLY_FULL =
      "At least " + KeyTableCapacity.NEARLY_FULL_PERCENT + "% of the ";
  private static final MathContext DIGITS = new MathContext(3, RoundingMode.DOWN);

  private KeyTableFullFinding() {}

  /**
   * Returns the finding of a leader, or null.
   *
   * @param time time that the next entry would have
   */
  static @Nullable Finding find(NodeId self, @Nullable KeyTableCapacity capacity, long time) {
    if (capacity == null || time >= capacity.nearlyFullUntil()) {
      return null;
    }
    KeyLimits limits = capacity.limits();
    BigDecimal perSecond = BigDecimal.valueOf(1000L * limits.maxKeys())
        .divide(BigDecimal.valueOf(limits.keepMillis()), DIGITS);
    return new Finding(
        KIND,
        self,
        time < capacity.fullUntil()
            ? "All " + limits.maxKeys() + " idempotency keys are in use, so new ones are refused."
            : NEARLY_FULL + limits.maxKeys() + " idempotency keys are in use.",
        "Raise maxKeys or shorten the time for which keys are kept, on all servers. The present"
            + " limits allow " + perSecond.toPlainString() + " new keys a second on average.");
  }
}
