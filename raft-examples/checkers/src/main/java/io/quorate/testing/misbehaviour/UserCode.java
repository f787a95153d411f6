// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.misbehaviour;

/** Code of the application that the library calls, with the cause of the call. */
enum UserCode {
  VALIDATE("StateMachine.validate", Cause.COMMAND),
  ENCODE("Codec.encode", Cause.COMMAND),
  DECODE("Codec.decode", Cause.COMMAND),
  APPLY("StateMachine.apply", Cause.COMMAND),
  CALLBACK("a callback of a future", Cause.COMMAND),
  SEND("Transport.send", Cause.COMMAND),
  CLOSE_TRANSPORT("Transport.close", Cause.RESTART),
  CLOSE_STORE("SnapshotStore.close", Cause.RESTART),
  QUERY("the query of a read", Cause.READ),
  LISTENER("a RaftListener", Cause.SNAPSHOT),
  SNAPSHOT("StateMachine.snapshot", Cause.SNAPSHOT),
  WRITE_CAPTURE("Capture.writeTo", Cause.SNAPSHOT),
  CLOSE_CAPTURE("Capture.close", Cause.SNAPSHOT),
  STORE_CREATE("SnapshotStore.create", Cause.SNAPSHOT),
  STORE_WRITE("SnapshotSink.write", Cause.SNAPSHOT),
  STORE_PUBLISH("SnapshotSink.publish", Cause.SNAPSHOT),
  STORE_LIST("SnapshotStore.list", Cause.CATCHING_UP),
  STORE_READ("SnapshotStore.read", Cause.CATCHING_UP),
  STORE_RECEIVE("SnapshotStore.receive", Cause.CATCHING_UP),
  RESTORE("StateMachine.restore", Cause.CATCHING_UP),
  RESTORE_AT_START("StateMachine.restore at the start", Cause.START);

  /** An event that makes the library call the code. */
  enum Cause {
    /** The leader gets a command. */
    COMMAND,
    /** The server gets a read. */
    READ,
    /** The server takes a snapshot. */
    SNAPSHOT,
    /** A follower returns after its leader has removed the entries that the follower lacks. */
    CATCHING_UP,
    /** The server is closed and started again. */
    RESTART,
    /** The server starts with a snapshot. */
    START
  }

  private final String words;
  private final Cause cause;

  UserCode(String words, Cause cause) {
    this.words = words;
    this.cause = cause;
  }

  Cause cause() {
    return cause;
  }

  @Override
  public String toString() {
    return words;
  }
}
