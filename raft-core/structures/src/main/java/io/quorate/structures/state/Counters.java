// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.state;

/** All counters of a group. A counter at 0 takes no room. */
final class Counters {
  final Table<String, Counter> table = new Table<>();

  record Counter(String name, long value) implements Table.Row {
    static Counter read(Decoder in) {
      return new Counter(in.text(), in.number());
    }

    @Override
    public Encoder write(Encoder out) {
      return out.text(name).number(value);
    }

    @Override
    public long hash() {
      return Hashes.of(name.hashCode(), value);
    }
  }

  long value(String name) {
    Counter counter = table.get(name);
    return counter == null ? 0 : counter.value();
  }

  Result add(Command.Add add, Limits limits) {
    long previous = value(add.counter());
    return change(add.counter(), previous, previous + add.delta(), limits);
  }

  Result assign(Command.Assign assign, Limits limits) {
    long previous = value(assign.counter());
    Long expected = assign.expected();
    return expected == null || expected == previous
        ? change(assign.counter(), previous, assign.value(), limits)
        : new Result(Result.Status.NO, previous, null);
  }

  void insert(Counter counter) {
    table.put(counter.name(), counter);
  }

  private Result change(String name, long previous, long value, Limits limits) {
    if (value == 0) {
      table.remove(name);
    } else if (previous == 0 && table.size() >= limits.counters()) {
      return Result.overLimit("counters", limits.counters(), "maxCounters");
    } else {
      insert(new Counter(name, value));
    }
    return Result.of(previous);
  }
}
