// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.server;

import io.quorate.transport.netty.codec.FrameType;
import io.quorate.transport.netty.connection.Connection;
import io.quorate.transport.netty.proto.Pong;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * The change from a working connection of a server to its next one. The server writes to the older
 * connection until the welcome reaches it, and ends that connection with a last frame. This end
 * reads the newer one only afterwards, so no message is lost or overtaken. Confined to the event
 * loop.
 */
final class ConnectionHandover {
  static final String REPLACED = "replaced by a newer connection";

  private static final long TICK_MILLIS = 250;

  /** Silence after which the older connection counts as dead. A pause of this process is a tick. */
  private static final int SILENT_TICKS = 4;

  private final Connection older;
  private final Connection newer;
  private long bytesSeen;
  private int silentTicks;

  private ConnectionHandover(Connection older, Connection newer) {
    this.newer = newer;
    this.older = older;
    this.bytesSeen = older.bytesRead();
  }

  static void begin(Connection older, Connection newer) {
    Future<?> ticking = older
        .channel()
        .eventLoop()
        .scheduleWithFixedDelay(
            new ConnectionHandover(older, newer)::tick,
            TICK_MILLIS,
            TICK_MILLIS,
            TimeUnit.MILLISECONDS);
    newer.channel().config().setAutoRead(false);
    newer.channel().closeFuture().addListener(closed -> older.close(REPLACED));
    older.channel().closeFuture().addListener(closed -> {
      ticking.cancel(false);
      newer.channel().config().setAutoRead(true);
    });
  }

  private void tick() {
    silentTicks = older.bytesRead() == bytesSeen ? silentTicks + 1 : 0;
    bytesSeen = older.bytesRead();
    if (silentTicks >= SILENT_TICKS) {
      older.close(REPLACED);
    } else if (silentTicks == 0 && newer.channel().isWritable()) {
      // The pings on the newer connection are not read yet.
      newer.writeAndFlush(FrameType.PONG, Pong.getDefaultInstance());
    }
  }
}
