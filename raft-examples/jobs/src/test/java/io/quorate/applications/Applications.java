// SPDX-License-Identifier: Apache-2.0
package io.quorate.applications;

import io.micrometer.core.instrument.MeterRegistry;
import io.quorate.Codec;
import io.quorate.DurableStateMachine;
import io.quorate.Entry;
import io.quorate.StateMachine;
import io.quorate.StatePosition;
import java.io.InputStream;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.stereotype.Component;
import org.springframework.stereotype.Service;

/** Beans for rehearsals. They are outside the package that the job scheduler scans. */
public final class Applications {
  private Applications() {}

  @Service
  public static class Prices {
    long of(long amount) {
      return 3 * amount;
    }
  }

  @Configuration
  public static class Shop {
    @Bean
    StateMachine<Long, Long> orders(Prices prices, MeterRegistry meters) {
      return entry -> {
        meters.counter("orders").increment();
        return prices.of(entry.command());
      };
    }

    @Bean
    Codec<String> names() {
      return Codec.utf8();
    }

    @Bean
    static Codec<Long> amounts() {
      return Codec.int64();
    }
  }

  @Component
  public static class WithSetting implements StateMachine<Long, Long> {
    @Value("${limit}")
    long limit;

    @Override
    public Long apply(Entry<Long> entry) {
      return Math.min(limit, entry.command());
    }
  }

  /** Its constructor could open the real database. */
  @Component
  public static class InDatabase implements DurableStateMachine<Long, Long> {
    InDatabase() {
      throw new AssertionError("the database is opened");
    }

    @Override
    public Long apply(Entry<Long> entry) {
      return entry.command();
    }

    @Override
    public StatePosition position() {
      return StatePosition.fromBytes(null);
    }

    @Override
    public void endBatch(StatePosition position) {}

    @Override
    public void sync() {}

    @Override
    public Capture snapshot(StatePosition position) {
      return out -> {};
    }

    @Override
    public void restore(InputStream in, StatePosition position) {}
  }
}
