// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.request;

import io.quorate.model.Bytes;
import io.quorate.structures.state.Command;
import io.quorate.structures.state.Condition;
import io.quorate.structures.state.MapKey;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a view of a map adds to its writes. Each part is 0 if the view does not have it. */
public record WriteTerms(long fence, long ttlMillis, long ownerFence) {
  public static final WriteTerms NONE = new WriteTerms(Command.NO_FENCE, 0, Command.NO_FENCE);

  public Command write(
      MapKey key, Condition condition, @Nullable Bytes value, boolean returnsPrevious) {
    return owned(new Command.Write(key, condition, value, ttlMillis, returnsPrevious, fence));
  }

  public Command writeAll(String map, List<Command.Step> steps) {
    return owned(new Command.WriteAll(map, steps, ttlMillis, fence));
  }

  private Command owned(Command.MapWrite write) {
    return ownerFence == Command.NO_FENCE ? write : new Command.Owned(ownerFence, write);
  }
}
