// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.gray;

import io.quorate.fixtures.Await;
import io.quorate.fixtures.ChildProcess;
import io.quorate.fixtures.proxy.TcpProxy;
import java.io.IOException;
import java.util.List;

/** A gray fault of one server. The load sends 64 kB/s to each follower, and 16 kB/s from it. */
enum Fault {
  DISK_SLOW("disk needs 2 s per write"),
  DISK_HUNG("disk hangs"),
  APPLY_SLOW("state machine needs 1 s per command"),
  APPLY_HUNG("state machine hangs"),
  CPU_SLOW("process runs 10 ms in 600 ms"),
  CPU_HUNG("process is paused"),
  SEND_SLOW("sends 16 kB/s per link"),
  SEND_HUNG("sends nothing"),
  SEND_LOSSY("loses large outgoing messages"),
  RECEIVE_SLOW("receives 4 kB/s per link"),
  RECEIVE_HUNG("receives nothing"),
  RECEIVE_LOSSY("loses large incoming messages");

  private static final long FOR_EVER_MILLIS = 3_600_000;
  private static final int MTU = 1_400;

  final String text;

  Fault(String text) {
    this.text = text;
  }

  boolean isHang() {
    return List.of(DISK_HUNG, APPLY_HUNG, CPU_HUNG, SEND_HUNG, RECEIVE_HUNG).contains(this);
  }

  /** Begins the fault, which lasts until the result is closed. */
  AutoCloseable plant(ChildProcess server, List<TcpProxy> outgoing, List<TcpProxy> incoming)
      throws IOException {
    return switch (this) {
      case DISK_SLOW -> delay(server, 2_000, 0);
      case DISK_HUNG -> delay(server, FOR_EVER_MILLIS, 0);
      case APPLY_SLOW -> delay(server, 0, 1_000);
      case APPLY_HUNG -> delay(server, 0, FOR_EVER_MILLIS);
      case CPU_SLOW ->
        signal(
            server,
            "while kill -STOP $0; do sleep 0.59; kill -CONT $0; sleep 0.01; done & read line; kill $!; wait");
      case CPU_HUNG -> signal(server, "kill -STOP $0; read line");
      case SEND_SLOW -> throttle(outgoing, 16_000);
      case SEND_HUNG -> hold(outgoing);
      case SEND_LOSSY -> loseLargePackets(outgoing);
      case RECEIVE_SLOW -> throttle(incoming, 4_000);
      case RECEIVE_HUNG -> hold(incoming);
      case RECEIVE_LOSSY -> loseLargePackets(incoming);
    };
  }

  private static AutoCloseable delay(ChildProcess server, long writeMillis, long applyMillis)
      throws IOException {
    server.send(writeMillis + " " + applyMillis);
    return () -> server.send("0 0");
  }

  /** Lets a shell send the signals, so that the server continues and ends if the test dies. */
  private static AutoCloseable signal(ChildProcess server, String script) throws IOException {
    ChildProcess shell = ChildProcess.piped(
        new ProcessBuilder("sh", "-c", script + "; kill -CONT $0", Long.toString(server.pid())),
        ProcessBuilder.Redirect.DISCARD);
    return () -> {
      try (shell) {
        shell.closeInput();
        shell.awaitExit(Await.LIMIT);
      }
    };
  }

  private static AutoCloseable throttle(List<TcpProxy> links, long bytesPerSecond) {
    links.forEach(link -> link.bandwidth(bytesPerSecond));
    return () -> links.forEach(link -> link.bandwidth(Long.MAX_VALUE));
  }

  private static AutoCloseable hold(List<TcpProxy> links) {
    links.forEach(link -> link.set(TcpProxy.State.HELD));
    return () -> links.forEach(link -> link.set(TcpProxy.State.OPEN));
  }

  private static AutoCloseable loseLargePackets(List<TcpProxy> links) {
    links.forEach(link -> link.stallAbove(MTU));
    return () -> links.forEach(link -> link.stallAbove(Integer.MAX_VALUE));
  }
}
