// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.api;

import io.quorate.message.Message;
import java.util.ArrayList;
import java.util.List;

/** The effects that the next flush returns. */
public final class Outbox {
  private List<Message> messages = new ArrayList<>();
  private List<Effect> effects = new ArrayList<>();

  /** Sends a message at once. Everything that it promises must be on disk already. */
  public void send(Message message) {
    messages.add(message);
  }

  public void add(Effect effect) {
    effects.add(effect);
  }

  /**
   * Removes and returns all effects. The messages come first, so that other servers can work while
   * this server writes.
   */
  public List<Effect> drain() {
    if (messages.isEmpty() && effects.isEmpty()) {
      return List.of();
    }
    List<Effect> all = effects;
    if (!messages.isEmpty()) {
      List<Message> next = new ArrayList<>(); // If this fails, no message is in both lists.
      all.add(0, new Effect.Send(messages));
      messages = next;
    }
    effects = new ArrayList<>();
    return all;
  }
}
