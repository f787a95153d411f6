// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import io.quorate.RaftServer;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.availability.ApplicationAvailabilityBean;
import org.springframework.boot.availability.AvailabilityState;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.availability.ReadinessState;

/**
 * The availability that Spring's probes report. The application is live or ready only if the server
 * is so too.
 */
final class ServerAvailability extends ApplicationAvailabilityBean {
  private final RaftServer server;

  ServerAvailability(RaftServer server) {
    this.server = server;
  }

  @Override
  public <S extends AvailabilityState> @Nullable S getState(Class<S> type) {
    S state = super.getState(type);
    if (state == LivenessState.CORRECT && !server.health().live()) {
      return type.cast(LivenessState.BROKEN);
    }
    if (state == ReadinessState.ACCEPTING_TRAFFIC && !server.health().ready()) {
      return type.cast(ReadinessState.REFUSING_TRAFFIC);
    }
    return state;
  }
}
