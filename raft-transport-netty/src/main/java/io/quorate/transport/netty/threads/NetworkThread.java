// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.threads;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.DefaultSelectStrategyFactory;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.ChannelGroupFuture;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.util.concurrent.FastThreadLocalThread;
import io.netty.util.concurrent.Future;
import io.quorate.concurrent.LibraryThread;
import io.quorate.text.LogQueue;
import io.quorate.text.SafeLogger;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.settings.AddressChecks;
import io.quorate.transport.netty.settings.NetworkSettings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The thread that reads and writes all connections of a transport or a client.
 *
 * <p>With a single thread, one task can hand over messages for any number of servers. And if a
 * server connects again, its old and its new connection never deliver messages at the same time.
 */
public final class NetworkThread {
  private static final SafeLogger LOG = SafeLogger.queued(NetworkThread.class);
  private static final int MAX_READ_BYTES = 256 << 10;
  private static final long SHUTDOWN_SECONDS = 10;

  /** Number of bytes of unread answers at which this server stops reading from the other end. */
  private static final WriteBufferWaterMark ANSWERS = new WriteBufferWaterMark(256 << 10, 1 << 20);

  private final EventLoopGroup group;
  private final EventLoop loop;
  private final ChannelGroup channels;
  private final ThreadPoolExecutor resolver;
  private final AtomicBoolean closing = new AtomicBoolean();

  /** Number of open objects that use the thread. */
  private final AtomicInteger users;

  private static final class LoopThread extends FastThreadLocalThread implements LibraryThread {
    LoopThread(ThreadGroup group, Runnable work, String name) {
      super(group, () -> LogQueue.run(work), name);
    }
  }

  /** Netty itself would log a failure to accept, such as a lack of descriptors, on the loop. */
  private static final class AcceptFailures extends ChannelInboundHandlerAdapter {
    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
      LOG.warn("{} cannot accept a connection: {}", ctx.channel().localAddress(), cause.toString());
    }
  }

  public NetworkThread(String name) {
    ThreadFactory threads = new Threads.Factory(name) {
      @Override
      protected Thread newThread(Runnable work, String threadName) {
        return new LoopThread(threadGroup, work, threadName);
      }
    };
    group = EventLoops.single(Sockets.BEST, threads, DefaultSelectStrategyFactory.INSTANCE);
    loop = group.next();
    // Netty starts the thread with the first task. If that fails, the creator must learn of it.
    loop.execute(() -> {});
    channels = new DefaultChannelGroup(loop, true);
    resolver = Threads.resolver(name);
    users = new AtomicInteger(1);
  }

  private NetworkThread(NetworkThread shared) {
    group = shared.group;
    loop = shared.loop;
    channels = new DefaultChannelGroup(loop, true);
    resolver = shared.resolver;
    users = shared.users;
  }

  /**
   * Returns an object with the same thread and channels of its own, or null if the thread has lost
   * its last user.
   */
  public @Nullable NetworkThread share() {
    NetworkThread shared = new NetworkThread(this);
    return users.updateAndGet(count -> count == 0 ? 0 : count + 1) == 0 ? null : shared;
  }

  /** Returns whether the calling thread is the network thread of any transport or client. */
  public static boolean isCurrent() {
    return Thread.currentThread() instanceof LoopThread;
  }

  /** Precedes the application's code on a loop, which an earlier callback may have interrupted. */
  public static void clearInterrupt() {
    Thread.interrupted();
  }

  public EventLoop loop() {
    return loop;
  }

  /** Returns the threads that resolve host names for all users of this thread. */
  public Executor resolver() {
    return resolver;
  }

  /** Starts a thread for host names, which a process at its limit of threads could not do later. */
  public void prepareResolver() {
    try {
      resolver.prestartCoreThread();
    } catch (OutOfMemoryError _) {
      // Each attempt to connect tries again, and reports its failure.
    }
  }

  /** Returns the template for connections that this end opens. */
  public Bootstrap bootstrap(NetworkSettings settings) {
    return new Bootstrap()
        .group(loop)
        .channel(Sockets.BEST.connection())
        .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int)
            settings.handshakeTimeout().toMillis())
        .option(ChannelOption.TCP_NODELAY, true)
        .option(ChannelOption.SO_KEEPALIVE, true)
        .option(ChannelOption.ALLOCATOR, PooledByteBufAllocator.DEFAULT)
        .option(ChannelOption.RECVBUF_ALLOCATOR, receiveBuffers())
        .option(
            ChannelOption.WRITE_BUFFER_WATER_MARK,
            new WriteBufferWaterMark(settings.lowOutgoingBytes(), settings.highOutgoingBytes()));
  }

  /**
   * Listens on an address, and returns it with the port that the system has chosen.
   *
   * @param acceptor handler that prepares each new connection
   * @throws IOException if the address is not available; the message names it
   */
  public InetSocketAddress listen(NodeAddress address, ChannelHandler acceptor) throws IOException {
    ServerBootstrap bootstrap = new ServerBootstrap()
        .group(loop)
        .channel(Sockets.BEST.listener())
        .option(ChannelOption.SO_REUSEADDR, true)
        .childOption(ChannelOption.TCP_NODELAY, true)
        .childOption(ChannelOption.SO_KEEPALIVE, true)
        .childOption(ChannelOption.ALLOCATOR, PooledByteBufAllocator.DEFAULT)
        .childOption(ChannelOption.RECVBUF_ALLOCATOR, receiveBuffers())
        .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, ANSWERS)
        .childHandler(acceptor);
    ChannelFuture bound = bootstrap.bind(AddressChecks.resolve(address), address.port());
    bound.awaitUninterruptibly();
    Throwable cause = bound.cause();
    if (cause != null) {
      throw new IOException("cannot listen on " + address + ": " + cause.getMessage(), cause);
    }
    // Behind Netty's own handler, which pauses after a failure.
    bound.channel().pipeline().addLast(new AcceptFailures());
    closeAtShutdown(bound.channel());
    return (InetSocketAddress) bound.channel().localAddress();
  }

  private static AdaptiveRecvByteBufAllocator receiveBuffers() {
    return new AdaptiveRecvByteBufAllocator(512, 16 << 10, MAX_READ_BYTES);
  }

  /** Makes {@link #shutdown} close this channel. */
  public void closeAtShutdown(Channel channel) {
    channels.add(channel);
  }

  /** Returns whether {@link #shutdown} has been called. From then on, every channel is closed. */
  public boolean isClosing() {
    return closing.get();
  }

  /**
   * Closes all channels, and ends the thread unless it has other users. Waits for both, unless the
   * thread itself is the caller.
   */
  public void shutdown() {
    LogQueue.runAndFlush(this::end);
  }

  private void end() {
    boolean isFirstCall = !closing.getAndSet(true);
    // Netty ends its thread without waiting for the channels. Then the port would stay in use for a
    // while.
    ChannelGroupFuture closed = channels.close();
    boolean mayWait = !loop.inEventLoop();
    if (mayWait) {
      await(closed);
    }
    if ((isFirstCall ? users.decrementAndGet() : users.get()) > 0) {
      return;
    }
    resolver.shutdown();
    Future<?> ended = group.shutdownGracefully(0, SHUTDOWN_SECONDS, TimeUnit.SECONDS);
    if (mayWait) {
      await(loop.terminationFuture());
      // Netty needs a further thread to complete the future of the group, and may not get one.
      ended.awaitUninterruptibly(1, TimeUnit.SECONDS);
    }
  }

  private void await(Future<?> done) {
    if (!done.awaitUninterruptibly(SHUTDOWN_SECONDS, TimeUnit.SECONDS)) {
      LOG.warn("{} still runs after {} s: does a receiver block?", group, SHUTDOWN_SECONDS);
    }
  }
}
