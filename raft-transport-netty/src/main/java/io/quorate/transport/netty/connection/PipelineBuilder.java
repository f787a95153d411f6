// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.connection;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;

/** An initializer that reports its own failure, because Netty's logger could block the thread. */
public abstract class PipelineBuilder extends ChannelInitializer<Channel> {
  protected PipelineBuilder() {}

  @Override
  public final void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    var _ = ctx.close();
    FrameHandler.logClosed(ctx.channel(), cause);
  }
}
