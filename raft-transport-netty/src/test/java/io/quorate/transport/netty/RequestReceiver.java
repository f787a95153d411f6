// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty;

import io.quorate.message.Message;
import io.quorate.model.Bytes;
import io.quorate.spi.ClientRole;
import io.quorate.spi.Transport;
import java.util.function.Consumer;

/** The part of a {@link Transport.Receiver} that handles the requests of clients. */
@FunctionalInterface
interface RequestReceiver {
  /** Answers each request with its own bytes. */
  RequestReceiver ECHO = (request, role, responder) -> responder.accept(request);

  void request(Bytes request, ClientRole role, Consumer<Bytes> responder);

  /** Returns a receiver that passes the requests on, and ignores messages. */
  static Transport.Receiver of(RequestReceiver requests) {
    return new Transport.Receiver() {
      @Override
      public void receive(Message message) {}

      @Override
      public void request(Bytes request, ClientRole role, Consumer<Bytes> responder) {
        requests.request(request, role, responder);
      }
    };
  }
}
