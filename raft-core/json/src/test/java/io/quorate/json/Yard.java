// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Date;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The part of a {@link Depot} at the edges of a transaction: shared values, indexes to keys and
 * into records, and views. Each mistake here has a correct step that resembles it.
 */
@SuppressWarnings({"JavaUtilDate", "NonApiType", "ArrayRecordComponent", "AssignmentExpression"})
final class Yard {
  private static final int IDS = 36;

  static final class Job implements Comparable<Job> {
    int id;
    int priority;
    List<Integer> notes = new ArrayList<>();

    @Override
    public int compareTo(Job other) {
      return Integer.compare(hashCode(), other.hashCode());
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Job job && compareTo(job) == 0;
    }

    @Override
    public int hashCode() {
      return (priority + notes.size() / 2) * IDS + id;
    }

    @Override
    public String toString() {
      return id + "@" + priority + notes;
    }
  }

  record Posting(Date time, byte[] seal, List<Date> reminders) {
    @Override
    public String toString() {
      return time.getTime() + ":" + seal[0]
          + reminders.stream().map(Date::getTime).toList();
    }
  }

  record Meter(AtomicLong count) {}

  TreeSet<Job> sorted = new TreeSet<>();
  PriorityQueue<Job> heap = new PriorityQueue<>();
  LinkedHashSet<Job> hashed = new LinkedHashSet<>();
  TreeMap<Integer, Depot.Ranking> rankings = new TreeMap<>();
  TreeMap<Integer, Posting> postings = new TreeMap<>();
  ConcurrentHashMap<String, Posting> filed = new ConcurrentHashMap<>();
  TreeMap<Integer, Meter> meters = new TreeMap<>();
  TreeMap<String, Long> points = new TreeMap<>(Map.of("ann", 0L));
  List<Map.Entry<String, Long>> leaders = new ArrayList<>();
  List<Integer> log = new ArrayList<>(List.of(1, 2));
  Collection<Integer> excerpt = new ArrayList<>();
  ConcurrentHashMap<String, Integer> sizes = new ConcurrentHashMap<>(Map.of("a", 1));

  transient Map<Integer, Job> jobs;
  transient Map<Integer, List<Integer>> scores;

  /** Whether a mistake has stored what stays connected to something else. */
  transient boolean hasLivePart;

  void index() {
    jobs = new HashMap<>();
    Stream.of(sorted, heap, hashed).forEach(all -> all.forEach(job -> jobs.put(job.id, job)));
    scores = new HashMap<>();
    rankings.forEach((id, ranking) -> scores.put(id, ranking.scores()));
  }

  private Collection<Job> holderOf(int id) {
    return List.<Collection<Job>>of(sorted, heap, hashed).get(id % 3);
  }

  Object step(Random random) {
    int id = random.nextInt(IDS);
    int few = id % 4;
    Posting posting = id % 8 < 4 ? postings.get(few) : filed.get("f" + few);
    int kind = random.nextInt(15);
    if (kind < 4) {
      return changeJob(id, kind, random.nextInt(9));
    } else if (kind < 10 && posting == null) {
      return postings.put(few, new Posting(new Date(id), new byte[1], new ArrayList<>())) == null;
    }
    return switch (kind) {
      case 4 -> postings.put(random.nextInt(4), posting) == null;
      case 5 -> filed.put("f" + random.nextInt(4), posting) == null;
      case 6 -> postings.remove(few) != null && filed.remove("f" + random.nextInt(4)) != null;
      case 7 -> posting.seal[0]++;
      case 8 -> posting.reminders.size() < 2 && posting.reminders.add(new Date(id));
      case 9 -> {
        Date date = posting.reminders.isEmpty() ? posting.time : posting.reminders.getFirst();
        date.setTime(date.getTime() + 1);
        yield postings.values() + " " + posting.seal[0];
      }
      case 10 -> rank(few, id);
      case 11 ->
        meters.computeIfAbsent(few, _ -> new Meter(new AtomicLong())).count.addAndGet(id);
      case 12 -> points.merge("p" + few, (long) id, Long::sum);
      case 13 -> leaders = new TreeMap<>(points).entrySet().stream().limit(few).toList();
      default -> {
        log.reversed().subList(0, 1).addAll(List.of(id, few));
        log.subList(0, log.size() - 2 - few % 3).reversed().clear();
        log.reversed().sort(Comparator.comparingInt(each -> each % 3));
        yield excerpt = Collections.unmodifiableList(new ArrayList<>(log.subList(0, 1)));
      }
    };
  }

  private Object changeJob(int id, int kind, int priority) {
    Job job = jobs.get(id);
    if (job == null) {
      job = new Job();
      job.id = id;
      jobs.put(id, job);
    } else if (kind == 0 && job.notes.size() % 2 == 0) {
      return job.notes.add(priority); // Its key stays.
    } else if (!holderOf(id).remove(job) || (kind == 1 && priority < 3)) {
      return jobs.remove(id).priority += 5;
    }
    job.priority = priority;
    return holderOf(id).add(job);
  }

  private Object rank(int id, int score) {
    List<Integer> known = scores.get(id);
    if (known != null && known.size() < 4 && known.getLast() <= score) {
      return known.add(score);
    }
    rankings.put(id, new Depot.Ranking(new ArrayList<>(List.of(score / 2))));
    return scores.put(id, rankings.get(id).scores()) == null;
  }

  /** Does what plain Java allows, but what may come back changed from a restore. */
  void risk(Random random) {
    int id = random.nextInt(IDS);
    int kind = random.nextInt(16);
    Job job = jobs.get(id);
    hasLivePart = kind >= 8;
    switch (kind) {
      case 0, 1, 2 -> {
        if (job != null) {
          job.priority = random.nextInt(9);
        }
      }
      case 3, 4, 5 -> (job == null ? log : job.notes).add(id);
      case 6, 7 -> scores.getOrDefault(id % 4, log).add(id);
      case 8 -> meters.put(4, meters.computeIfAbsent(id % 4, _ -> new Meter(new AtomicLong())));
      case 9 -> leaders = points.entrySet().stream().toList();
      case 10 -> excerpt = log.subList(0, 1);
      case 11 -> excerpt = log.reversed();
      case 12 -> excerpt = Collections.unmodifiableList(log.subList(0, 1));
      case 13 -> excerpt = Collections.unmodifiableList(log.reversed());
      case 14 -> excerpt = Collections.unmodifiableCollection(sizes.values());
      default -> excerpt = sizes.values();
    }
  }

  /** Returns whether a restore would keep these plain objects as they are. */
  boolean isRestorable() {
    Job[] inHeap = heap.toArray(Job[]::new);
    return !hasLivePart
        && isSorted(List.copyOf(sorted))
        && IntStream.range(1, inHeap.length)
            .allMatch(i -> inHeap[(i - 1) / 2].compareTo(inHeap[i]) <= 0)
        && hashed.stream().allMatch(hashed::contains)
        && scores.values().stream().allMatch(each -> each.size() <= 4 && isSorted(each));
  }

  private static <T extends Comparable<T>> boolean isSorted(List<T> all) {
    return all.equals(all.stream().sorted().toList());
  }

  @Override
  public String toString() {
    return List.of(
            sorted,
            heap,
            hashed,
            rankings,
            postings,
            new TreeMap<>(filed),
            meters,
            points,
            leaders,
            log,
            new ArrayList<>(excerpt),
            new TreeMap<>(jobs),
            new TreeMap<>(scores))
        .toString();
  }
}
