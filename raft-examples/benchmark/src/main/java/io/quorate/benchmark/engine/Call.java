// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.engine;

import java.io.Serializable;

/**
 * Code for an object that may be in a {@link ChildJvm}. A lambda may capture only serializable
 * values.
 */
public interface Call<H, T> extends Serializable {
  T on(H host) throws Exception;
}
