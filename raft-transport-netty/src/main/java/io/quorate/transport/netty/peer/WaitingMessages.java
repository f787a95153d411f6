// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.peer;

import io.quorate.message.Message;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;

/** Messages that wait for a connection, up to a limit. Confined to the event loop. */
final class WaitingMessages {
  private final long maxBytes;
  private final Queue<Message> messages = new ArrayDeque<>();
  private long bytes;

  WaitingMessages(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  boolean isEmpty() {
    return messages.isEmpty();
  }

  /** Keeps a message, or drops it if the limit is exceeded. The first message is always kept. */
  void add(Message message) {
    long weight = MessageSizes.weight(message);
    if (messages.isEmpty() || bytes + weight <= maxBytes) {
      messages.add(message);
      bytes += weight;
    }
  }

  /** Removes the messages, and returns them. */
  List<Message> drain() {
    List<Message> all = List.copyOf(messages);
    clear();
    return all;
  }

  void clear() {
    messages.clear();
    bytes = 0;
  }
}
