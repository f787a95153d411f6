// SPDX-License-Identifier: Apache-2.0
package io.quorate.jobs;

import io.quorate.jobs.Command.Delete;
import io.quorate.jobs.Question.ListEnded;
import io.quorate.json.Caller;
import io.quorate.structures.FencedLock;
import io.quorate.structures.Structures;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.UUID;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.json.JsonMapper;

/** Moves the jobs that have ended into a directory that all servers share. */
@RestController
class ArchiveController {
  private static final int BATCH = 1000;

  private final Caller<JobTable> jobs;
  private final FencedLock lock;
  private final Path directory;

  ArchiveController(
      Caller<JobTable> jobs, Structures structures, @Value("${jobs.archive}") String directory) {
    this.jobs = jobs;
    this.lock = structures.lock("archive");
    this.directory = Path.of(directory);
  }

  /**
   * Returns the number of archived jobs. The lock keeps two servers from archiving the same jobs,
   * unless one of them fails in the middle. Its fencing token orders the files, also that of a
   * server that has lost the lock.
   */
  @PostMapping("/archive")
  int archive() throws IOException {
    long fence = lock.lockAndGetFence();
    try {
      List<Job> ended = jobs.blocking().query(new ListEnded(BATCH));
      Files.write(
          Files.createDirectories(directory).resolve(fence + "-" + UUID.randomUUID() + ".json"),
          JsonMapper.shared().writeValueAsBytes(ended),
          StandardOpenOption.CREATE_NEW,
          StandardOpenOption.SYNC);
      try (FileChannel names = FileChannel.open(directory)) {
        names.force(true); // The name of the file must be durable before the jobs are deleted.
      }
      var deletions = ended.stream().map(job -> jobs.call(new Delete(job.id()))).toList();
      deletions.forEach(deletion -> deletion.join());
      return ended.size();
    } finally {
      lock.unlock();
    }
  }
}
