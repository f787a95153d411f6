// SPDX-License-Identifier: Apache-2.0
package io.quorate.jobs;

import io.quorate.jobs.Job.Status;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The replicated state: the jobs, with an index of the ready ones and an index of the deadlines.
 * Snapshots store its fields as JSON, so their names are a stored format.
 */
final class JobTable {
  private TreeMap<Long, Job> jobs = new TreeMap<>();
  private TreeSet<Place> ready = new TreeSet<>();
  private TreeSet<Place> deadlines = new TreeSet<>();

  /** The place of a job in an index. The lowest rank comes first, and then the oldest job. */
  private record Place(String queue, long rank, long job) implements Comparable<Place> {
    @Override
    public int compareTo(Place other) {
      if (!queue.equals(other.queue)) {
        return queue.compareTo(other.queue);
      }
      return rank != other.rank ? Long.compare(rank, other.rank) : Long.compare(job, other.job);
    }
  }

  /** Adds a job, or replaces its earlier version. */
  Job put(Job job) {
    find(job.id()).ifPresent(this::remove);
    jobs.put(job.id(), job);
    if (job.status() == Status.READY) {
      ready.add(inQueue(job));
    }
    deadline(job).ifPresent(deadlines::add);
    return job;
  }

  Job remove(Job job) {
    jobs.remove(job.id());
    ready.remove(inQueue(job));
    deadline(job).ifPresent(deadlines::remove);
    return job;
  }

  Optional<Job> find(long id) {
    return Optional.ofNullable(jobs.get(id));
  }

  Stream<Job> after(long id) {
    return jobs.tailMap(id, false).values().stream();
  }

  /** Returns the ready job of a queue that runs next. */
  Optional<Job> next(String queue) {
    return Optional.ofNullable(ready.ceiling(new Place(queue, Long.MIN_VALUE, 0)))
        .filter(place -> place.queue().equals(queue))
        .map(place -> jobs.get(place.job()));
  }

  @Nullable
  Instant nextDeadline() {
    return deadlines.stream()
        .findFirst()
        .map(place -> jobs.get(place.job()))
        .map(Job::due)
        .orElse(null);
  }

  /** Ends the leases and the waits that are over. */
  void expire(Instant now) {
    dueAt(now).forEach(job -> put(job.expired(now)));
  }

  private List<Job> dueAt(Instant now) {
    Place end = new Place("", now.toEpochMilli(), Long.MAX_VALUE);
    return deadlines.headSet(end).stream().map(place -> jobs.get(place.job())).toList();
  }

  private static Place inQueue(Job job) {
    return new Place(job.spec().queue(), -(long) job.spec().priority(), job.id());
  }

  private static Optional<Place> deadline(Job job) {
    return Optional.ofNullable(job.due()).map(due -> new Place("", due.toEpochMilli(), job.id()));
  }
}
