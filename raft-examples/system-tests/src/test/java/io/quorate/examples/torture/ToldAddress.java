// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.torture;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.quorate.fixtures.proxy.TcpProxy;
import io.quorate.transport.netty.codec.FrameDecoder;
import io.quorate.transport.netty.codec.FrameEncoder;
import io.quorate.transport.netty.codec.FrameEncoder.Payload;
import io.quorate.transport.netty.codec.FrameType;
import io.quorate.transport.netty.proto.Hello;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.function.Supplier;

/**
 * Replaces the address that a server tells in its handshake. The called server would otherwise fall
 * back to that address, where no fault of a {@link TcpProxy} reaches it. The setting
 * {@code advertise} cannot do this, because each server must be told another address.
 *
 * @param address returns the address of the link in the opposite direction
 */
record ToldAddress(Supplier<String> address) implements TcpProxy.Opening {
  @Override
  public void forward(InputStream source, OutputStream target) throws IOException {
    DataInputStream frame = new DataInputStream(source);
    byte[] header = new byte[frame.readInt()];
    frame.skipNBytes(FrameDecoder.PREFIX_BYTES - Integer.BYTES);
    frame.readFully(header);

    Hello hello = Hello.parseFrom(header).toBuilder().setAddress(address.get()).build();
    byte[] changed = new byte[(int) FrameEncoder.size(hello, Payload.NONE)];
    ByteBuf buffer = Unpooled.wrappedBuffer(changed).clear();
    new FrameEncoder().append(buffer, FrameType.HELLO, hello, Payload.NONE);
    target.write(changed);
  }
}
