package io.trainyard.system.script;

import io.trainyard.system.file.Digests;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * The id of a command's further run follows from that of its first run. So a script knows it
 * without the master, and it proves to which command a run belongs.
 */
public final class TrainingIds {
  private TrainingIds() {}

  /** No header can contain a line break, so no other request can use this idempotency key. */
  public static String key(String firstId, int number) {
    return firstId + "\n" + number;
  }

  /** Returns the id that a master gives to the run with this {@link #key}. */
  public static String of(String firstId, int number) {
    byte[] key = key(firstId, number).getBytes(StandardCharsets.UTF_8);
    return HexFormat.of().formatHex(Digests.sha256().digest(key), 0, 8);
  }
}
