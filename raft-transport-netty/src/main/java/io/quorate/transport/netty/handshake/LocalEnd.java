// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.handshake;

import io.quorate.model.NodeId;
import io.quorate.spi.Transport;
import io.quorate.transport.netty.cluster.ClusterRegistry;
import io.quorate.transport.netty.events.ConnectionEvents;
import io.quorate.transport.netty.settings.NetworkSettings;

/**
 * This server, as all its connections need it.
 *
 * @param address address that this server tells others
 * @param clusters what this server knows about the clusters of its groups
 * @param callers servers that have called this one
 */
public record LocalEnd(
    NodeId self,
    NetworkSettings settings,
    OwnAddress address,
    ClusterRegistry clusters,
    ConnectionEvents events,
    SeedCallers callers,
    Transport.Receiver receiver) {}
