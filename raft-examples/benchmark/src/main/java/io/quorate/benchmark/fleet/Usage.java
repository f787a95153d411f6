// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.fleet;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * What a fleet has used so far.
 *
 * @param packets the TCP segments with data in both directions, on the open connections of the
 *     clients
 * @param syncs those of all servers, or NaN if {@code syncs.c} does not count them
 */
record Usage(long nanos, Duration serverCpu, long packets, double syncs) {
  private static final Pattern SEGMENTS = Pattern.compile("data_segs_(?:in|out):(\\d+)");

  static Usage of(Fleet fleet) throws IOException {
    String log = System.getenv("SYNC_LOG");
    return new Usage(
        System.nanoTime(),
        fleet.serverCpu(),
        countPackets(fleet.clientPids()),
        log == null ? Double.NaN : (double) Files.size(Path.of(log)));
  }

  private static long countPackets(List<Long> pids) throws IOException {
    Process ss = new ProcessBuilder("ss", "-tinpHO")
        .redirectError(ProcessBuilder.Redirect.INHERIT)
        .start();
    return new String(ss.getInputStream().readAllBytes(), UTF_8)
        .lines()
        .filter(socket -> pids.stream().anyMatch(pid -> socket.contains("pid=" + pid + ",")))
        .flatMap(socket -> SEGMENTS.matcher(socket).results())
        .mapToLong(count -> Long.parseLong(count.group(1)))
        .sum();
  }

  String describeSince(Usage before, int instances) {
    double minutes = (nanos - before.nanos) / 60e9;
    return String.format(
        Locale.ROOT,
        "%d idle instances, in a minute: %.1f packets and %.2f syncs for each, %.2f s of the servers' CPU time",
        instances,
        (packets - before.packets) / minutes / instances,
        (syncs - before.syncs) / minutes / instances,
        serverCpu.minus(before.serverCpu).toMillis() / 1e3 / minutes);
  }
}
