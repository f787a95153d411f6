// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.remote;

import io.quorate.RaftNode;
import io.quorate.ServerReport;
import io.quorate.client.GroupIdentity;
import io.quorate.client.StatusFormat;
import io.quorate.core.api.CoreStatus;
import io.quorate.model.Bytes;
import io.quorate.runtime.admission.Admission;
import io.quorate.runtime.admission.BackupAdmission;
import io.quorate.runtime.admission.WatchAdmission;
import io.quorate.runtime.apply.ClientAccess;
import io.quorate.runtime.context.CoreHandle;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A node, as remote clients use it.
 *
 * @param api serves the requests that the application could make too, and that need no budget
 * @param admission entrance with the budget of remote clients
 * @param stateIndex tells a query the index of the last entry that it can have seen
 * @param hasOldRules tells whether the state is still under the rules of preview 9
 * @param access rights of clients besides status and administration, or null if they have none
 */
public record ServedNode<C, R>(
    RaftNode<C, R> api,
    CoreHandle core,
    Admission<C, R> admission,
    BackupAdmission backups,
    WatchAdmission watches,
    LongSupplier stateIndex,
    BooleanSupplier hasOldRules,
    @Nullable ClientAccess<R> access) {
  /**
   * Returns the identity of the group, which never changes once it is known. Waits for the core.
   */
  GroupIdentity identity() {
    CoreStatus status = core.status();
    // A single seed waits for nobody, and draws a new secret after a crash before its first write.
    if (status.durableIndex() == 0 && status.configuration().members().size() <= 1) {
      return GroupIdentity.NONE_YET;
    }
    return GroupIdentity.of(core.id(), core.view().cluster());
  }

  /** Returns the present report about the node, in the {@link StatusFormat}. */
  Bytes report() {
    return StatusFormat.write(new ServerReport(api.status(), api.health()));
  }
}
