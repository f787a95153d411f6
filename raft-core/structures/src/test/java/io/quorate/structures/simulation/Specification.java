// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.simulation;

import static io.quorate.structures.simulation.World.NEVER;
import static java.util.Objects.requireNonNull;

import io.quorate.structures.simulation.World.Tenant;
import io.quorate.structures.state.Command;
import io.quorate.structures.state.Question;
import io.quorate.structures.state.Result;
import io.quorate.structures.state.Result.Status;
import io.quorate.testing.history.Outcome;
import io.quorate.testing.history.SequentialModel;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What users may expect of a lock, a counter and an entry of a map. It shares no logic with the
 * state machine, and does not know how tokens are made, only that they rise.
 *
 * <p>A command with an unknown outcome has an unknown time, so the state is a set of worlds.
 */
final class Specification implements SequentialModel<Set<World>> {
  /** Each lease, and each time to live. */
  static final long LEASE_MILLIS = 400;

  @Override
  public Set<World> initialState() {
    return Set.of(new World(0, List.of(), 0, 0));
  }

  @Override
  public Optional<Set<World>> step(Set<World> worlds, Object input, Outcome outcome) {
    Reply reply = outcome instanceof Outcome.Answered answered ? (Reply) answered.answer() : null;
    Set<World> next = new HashSet<>();
    for (World before : worlds) {
      for (World world : reply == null ? before.later() : before.at(reply.time())) {
        new Step(world, reply == null ? null : reply.result()).run(input).ifPresent(next::add);
      }
    }
    return next.isEmpty() ? Optional.empty() : Optional.of(next);
  }

  /** One operation in one world, with its result if that is known. */
  private record Step(World world, @Nullable Result result) {
    Optional<World> run(Object input) {
      if (input instanceof Command.Acquire acquire) {
        return acquire(acquire);
      } else if (input instanceof Command.Release release) {
        Tenant claim = world.find(release.id().number());
        boolean holds = claim != null && claim.equals(first());
        return is(holds ? Status.YES : Status.NO, world.replace(claim, null));
      } else if (input instanceof Command.Renew renew) {
        return renew(renew.claims().get(0).number());
      } else if (input instanceof Command.Add add) {
        Tenant holder = first();
        return add.fence() == Command.NO_FENCE || (holder != null && holder.hasNotWaited())
            ? count(Status.YES, world.counter() + add.delta())
            : is(Status.STALE_FENCE, world);
      } else if (input instanceof Command.Assign assign) {
        return assign.expected() == null || assign.expected() == world.counter()
            ? count(Status.YES, assign.value())
            : count(Status.NO, world.counter());
      } else if (input instanceof Command.Write write) {
        return write(write);
      }
      return read((Question) input);
    }

    private Optional<World> read(Question question) {
      if (question instanceof Question.CounterValue) {
        return count(Status.YES, world.counter());
      } else if (question instanceof Question.QueueLength) {
        return when(told -> told.number() == Math.max(0, world.queue().size() - 1), world);
      } else if (question instanceof Question.Lookup && !tellsValue()) {
        return Optional.empty();
      }
      return first() == null ? is(Status.NO, world) : withToken(world);
    }

    private Optional<World> acquire(Command.Acquire acquire) {
      boolean isFree = first() == null;
      if (world.find(acquire.id().number()) != null || !(isFree || acquire.waits())) {
        return is(Status.NO, world);
      }
      World next = world.replace(null, leased(new Tenant(acquire.id().number(), 0, 0, 0, isFree)));
      return isFree ? withToken(next) : is(Status.QUEUED, next);
    }

    private Optional<World> renew(long number) {
      Tenant claim = world.find(number);
      return claim == null
          ? when(told -> told.numbers().equals(List.of(number)), world)
          : when(told -> told.numbers().isEmpty(), world.replace(claim, leased(claim)));
    }

    private Optional<World> write(Command.Write write) {
      Tenant old = first();
      boolean takesPlace = switch (write.condition().kind()) {
        case ALWAYS -> true;
        case ABSENT -> old == null;
        case PRESENT -> old != null;
        case VALUE -> world.find(write.condition().value()) != null;
        case VERSION -> throw new IllegalArgumentException("the clients know no versions");
      };
      if (!tellsValue()) {
        return Optional.empty();
      } else if (!takesPlace) {
        return is(Status.NO, world);
      } else if (write.value() == null) {
        return is(Status.YES, world.replace(old, null));
      }
      Tenant value = new Tenant(write.value(), NEVER, NEVER, 0, false);
      return is(Status.YES, world.replace(old, write.ttlMillis() == 0 ? value : leased(value)));
    }

    private Tenant leased(Tenant tenant) {
      long end = world.time() + LEASE_MILLIS;
      return tenant.until(end, result == null ? NEVER : end);
    }

    private @Nullable Tenant first() {
      return world.queue().isEmpty() ? null : world.queue().get(0);
    }

    private boolean tellsValue() {
      Tenant entry = first();
      return result == null || Objects.equals(result.value(), entry == null ? null : entry.what());
    }

    private Optional<World> withToken(World next) {
      return result == null
          ? Optional.of(next)
          : is(Status.YES, next)
              .flatMap(_ -> next.withToken(requireNonNull(result).number()));
    }

    private Optional<World> count(Status status, long value) {
      return when(
          told -> told.status() == status && told.number() == world.counter(),
          world.withCounter(value));
    }

    private Optional<World> is(Status status, World next) {
      return when(told -> told.status() == status, next);
    }

    private Optional<World> when(Predicate<Result> expected, World next) {
      return result == null || expected.test(result) ? Optional.of(next) : Optional.empty();
    }
  }
}
