// SPDX-License-Identifier: Apache-2.0
package io.quorate.session;

import io.quorate.model.Bytes;
import io.quorate.session.SessionDecision.Duplicate;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The responses of a session, sorted by the numbers of their commands. Nearly always, responses are
 * added at the end and removed at the start, which allocates nothing.
 */
final class CachedResponses {
  private long[] numbers = new long[0];
  private Bytes[] responses = new Bytes[0];

  /** The entries that have given the responses. They are in no snapshot. */
  private long[] indexes = new long[0];

  private int start;
  private int end;

  int count() {
    return end - start;
  }

  long numberAt(int position) {
    return numbers[start + position];
  }

  Bytes responseAt(int position) {
    return responses[start + position];
  }

  @Nullable
  Duplicate get(long number) {
    int at = find(number);
    return at < 0 ? null : new Duplicate(responses[at], indexes[at]);
  }

  /** Adds the response to a command that has none. */
  void add(long number, Bytes response, long index) {
    if (end == numbers.length) {
      makeRoom();
    }
    int at = end;
    for (; at > start && numbers[at - 1] > number; at--) {
      move(at - 1, at);
    }
    numbers[at] = number;
    responses[at] = response;
    indexes[at] = index;
    end++;
  }

  Bytes removeFirst() {
    Bytes first = responses[start];
    responses[start++] = Bytes.EMPTY;
    return first;
  }

  private void move(int from, int to) {
    numbers[to] = numbers[from];
    responses[to] = responses[from];
    indexes[to] = indexes[from];
  }

  private int find(long number) {
    return start == end || numbers[end - 1] < number
        ? -1
        : Arrays.binarySearch(numbers, start, end, number);
  }

  private void makeRoom() {
    int count = count();
    if (start > count) {
      for (int i = 0; i < count; i++) {
        move(start + i, i);
      }
      Arrays.fill(responses, count, end, Bytes.EMPTY);
    } else {
      numbers = Arrays.copyOfRange(numbers, start, start + 2 * count + 2);
      indexes = Arrays.copyOfRange(indexes, start, start + 2 * count + 2);
      responses = Arrays.copyOfRange(responses, start, start + 2 * count + 2);
    }
    start = 0;
    end = count;
  }
}
