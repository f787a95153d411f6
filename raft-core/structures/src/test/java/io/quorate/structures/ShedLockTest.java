// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import net.javacrumbs.shedlock.core.ClockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.junit.jupiter.api.Test;

/** The recipe for ShedLock, in virtual time. */
class ShedLockTest {
  private static final Duration HOUR = Duration.ofHours(1);

  private final VirtualProcess process = new VirtualProcess();
  private final QuorateLockProvider provider = new QuorateLockProvider(process.structures);

  @Test
  void aLockExcludesOthersUntilItIsUnlocked() {
    SimpleLock first = lock(Duration.ZERO).orElseThrow();
    assertThat(lock(Duration.ZERO)).isEmpty();
    first.unlock();
    assertThat(lock(Duration.ZERO)).isPresent();
  }

  @Test
  void aLockEndsAfterItsLongestTimeAndALateUnlockHasNoEffect() {
    SimpleLock first = lock(Duration.ZERO).orElseThrow();
    requireFreeAfter(HOUR);
    first.unlock();
    assertThat(lock(Duration.ZERO)).isEmpty();
  }

  @Test
  void aLockLastsForItsShortestTime() {
    lock(HOUR.dividedBy(2)).orElseThrow().unlock();
    requireFreeAfter(HOUR.dividedBy(2));
  }

  @Test
  void onlyALockThatIsHeldCanBeExtended() {
    SimpleLock first = lock(Duration.ZERO).orElseThrow();
    SimpleLock longer = first.extend(HOUR.multipliedBy(2), Duration.ZERO).orElseThrow();
    requireFreeAfter(HOUR.multipliedBy(2));
    assertThat(longer.extend(HOUR, Duration.ZERO)).isEmpty();
  }

  /** The margin is wide, because ShedLock reads the real clock. */
  private void requireFreeAfter(Duration time) {
    process.advance(time.minusMinutes(5));
    assertThat(lock(Duration.ZERO)).isEmpty();
    process.advance(Duration.ofMinutes(5));
    assertThat(lock(Duration.ZERO)).isPresent();
  }

  private Optional<SimpleLock> lock(Duration atLeast) {
    return provider.lock(new LockConfiguration(ClockProvider.now(), "job", HOUR, atLeast));
  }
}
