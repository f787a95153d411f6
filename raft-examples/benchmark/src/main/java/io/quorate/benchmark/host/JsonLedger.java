// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.host;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The ledger of {@link TypedServer} for a library that takes bytes, with a default Jackson. Unlike
 * that one, it has no rollback and no digest.
 */
final class JsonLedger implements PeerState {
  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
  @JsonSubTypes({
    @JsonSubTypes.Type(name = "Transfer", value = Transfer.class),
    @JsonSubTypes.Type(name = "Balance", value = Balance.class)
  })
  sealed interface Request {}

  record Transfer(String from, String to, long cents) implements Request {}

  record Balance(String account) implements Request {}

  private static final ObjectMapper MAPPER = new ObjectMapper();
  private static final ObjectWriter REQUEST_WRITER = MAPPER.writerFor(Request.class);
  private static final ObjectReader REQUEST_READER = MAPPER.readerFor(Request.class);
  private static final ObjectWriter RESULT_WRITER = MAPPER.writerFor(TypedServer.Balances.class);
  private static final ObjectReader RESULT_READER = MAPPER.readerFor(TypedServer.Balances.class);
  private static final ObjectReader NUMBER_READER = MAPPER.readerFor(Long.class);
  private static final byte[] NO_RESULT = {};

  private final Map<String, Long> balances = new ConcurrentHashMap<>();
  private final Counter commands = new Counter();

  private interface Json<T> {
    T get() throws IOException;
  }

  private static <T> T unchecked(Json<T> json) {
    try {
      return json.get();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public byte[] newCommand(byte[] offered) {
    Request transfer = new Transfer(TypedServer.anyAccount(), TypedServer.anyAccount(), 5);
    return unchecked(() -> REQUEST_WRITER.writeValueAsBytes(transfer));
  }

  @Override
  public byte[] newQuery() {
    return unchecked(() -> REQUEST_WRITER.writeValueAsBytes(new Balance(TypedServer.anyAccount())));
  }

  @Override
  public byte[] apply(byte[] request, int offset, int length, boolean needsResult) {
    Request decoded = unchecked(() -> REQUEST_READER.<Request>readValue(request, offset, length));
    Object result;
    if (decoded instanceof Transfer transfer) {
      commands.increment();
      result = new TypedServer.Balances(
          balances.merge(transfer.from, -transfer.cents, Long::sum),
          balances.merge(transfer.to, transfer.cents, Long::sum));
    } else {
      result = balances.getOrDefault(((Balance) decoded).account, 0L);
    }
    if (!needsResult) {
      return NO_RESULT;
    }
    return unchecked(() -> result instanceof Long
        ? MAPPER.writeValueAsBytes(result)
        : RESULT_WRITER.writeValueAsBytes(result));
  }

  @Override
  public Object decode(byte[] result) {
    ObjectReader reader = result[0] == '{' ? RESULT_READER : NUMBER_READER;
    return unchecked(() -> reader.readValue(result));
  }

  @Override
  public Object readLocally() {
    return balances.getOrDefault(TypedServer.anyAccount(), 0L);
  }

  @Override
  public long count() {
    return commands.count();
  }

  @Override
  public byte[] snapshot() {
    return unchecked(() -> MAPPER.writeValueAsBytes(balances));
  }

  @Override
  public void restore(byte[] snapshot) {
    balances.clear();
    balances.putAll(
        unchecked(() -> MAPPER.readValue(snapshot, new TypeReference<Map<String, Long>>() {})));
  }
}
