// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.seats;

import com.sun.net.httpserver.HttpServer;
import io.quorate.Codec;
import io.quorate.HealthEndpoint;
import io.quorate.RaftConfig;
import io.quorate.RaftServer;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.Tls;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.Executors;
import picocli.CommandLine.ParameterException;

/** One server of the service: two replicated state machines, and HTTP for clients. */
public final class SeatServer implements AutoCloseable {
  private final RaftServer server;
  private final HttpServer http;
  private final HealthEndpoint health;

  private SeatServer(RaftServer server, HttpServer http, HealthEndpoint health) {
    this.server = server;
    this.http = http;
    this.health = health;
  }

  /** Runs a server until the process is told to end. */
  public static void main(String[] args) throws IOException {
    try {
      SeatServer server = start(Options.parse(args));
      Runtime.getRuntime().addShutdownHook(new Thread(server::close));
    } catch (ParameterException e) {
      System.err.println(e.getMessage());
      System.exit(2);
    }
  }

  static SeatServer start(Options options) throws IOException {
    RaftServer server = RaftServer.builder()
        .transport(NettyTransport.builder("seats", options.id)
            .listen(options.listen)
            .tls(Tls.mutual(options.tls))
            .build())
        .dataDirectory(options.data)
        .seeds(options.seeds)
        .config(RaftConfig.builder().digestVersion(2).build()) // 1 is a release without timers
        .start();

    Seats seats = new Seats();
    Prices prices = new Prices();
    var seatNode = server.node(1, seats, SeatCommand.CODEC).start();
    var priceNode = server.node(2, prices, Codec.utf8()).start();

    HttpServer http = HttpServer.create(new InetSocketAddress(options.http), 0);
    http.createContext("/", new SeatHttp(seatNode, seats, priceNode, prices, options.time));
    http.setExecutor(Executors.newCachedThreadPool());
    http.start();
    // The probes of Kubernetes come from another machine.
    var health = HealthEndpoint.start(server::health, new InetSocketAddress(options.health));
    return new SeatServer(server, http, health);
  }

  @Override
  public void close() {
    http.stop(1);
    health.close();
    server.close();
  }
}
