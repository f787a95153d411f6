// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty;

import io.quorate.transport.netty.settings.NameResolver;

/** Gives the tests of other packages a setting that is no API. */
public final class Resolving {
  private Resolving() {}

  @SuppressWarnings("exports") // The tests are compiled into the module.
  public static NettyTransportBuilder with(NameResolver names, NettyTransportBuilder transport) {
    return transport.nameResolver(names);
  }
}
