// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime;

import io.quorate.core.RaftCore;
import io.quorate.core.api.Effect;
import io.quorate.core.api.Input;
import java.util.List;

/** The two calls that drive a core, each followed by that of its observer. */
record CoreDriver(RaftCore core, CoreObserver observer) {
  void step(long now, Input input) {
    core.step(now, input);
    observer.stepped(now, input, core);
  }

  List<Effect> flush(long now) {
    List<Effect> flushed = core.flush(now);
    observer.flushed(now, flushed, core);
    return flushed;
  }
}
