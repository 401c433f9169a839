package io.trainyard.system.script.events;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/**
 * A file of TFRecords: a length, its checksum, an event and its checksum, again and again.
 *
 * @param bytes what is read of it, so that a file that still grows gives the same events each time
 */
record EventFile(Path path, long bytes) {
  static final int MAX_EVENT_BYTES = 32_000_000;

  private static final int HEADER_BYTES = Long.BYTES + Integer.BYTES;
  private static final int MASK_DELTA = 0xa282ead8;

  /** Passes on each intact event, and returns a sentence if there was anything else. */
  Optional<String> read(Consumer<byte[]> events) {
    try (var in = new DataInputStream(new BufferedInputStream(Files.newInputStream(path)))) {
      return read(in, events).map(problem -> path + " " + problem);
    } catch (EOFException _) {
      return Optional.of(path + " became shorter while it was read.");
    } catch (IOException e) {
      return Optional.of(unreadable(path, e));
    }
  }

  static String unreadable(Path path, IOException failure) {
    return path + " is left out: it cannot be read (" + failure.getClass().getSimpleName() + ").";
  }

  /** Returns what an event takes in its file. */
  static long recordBytes(byte[] event) {
    return (long) HEADER_BYTES + event.length + Integer.BYTES;
  }

  private Optional<String> read(DataInputStream in, Consumer<byte[]> events) throws IOException {
    ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES).order(ByteOrder.LITTLE_ENDIAN);
    String problem = null;
    long left = bytes;
    while (left >= HEADER_BYTES) {
      in.readFully(header.array());
      left -= HEADER_BYTES;
      // After damage, the next length with a right checksum is where the records go on.
      for (; !isIntact(header) && left > 0; left--) {
        problem = "is damaged, so only its intact events are imported.";
        System.arraycopy(header.array(), 1, header.array(), 0, HEADER_BYTES - 1);
        header.put(HEADER_BYTES - 1, in.readByte());
      }
      long length = header.getLong(0);
      if (!isIntact(header) || length > left - Integer.BYTES) {
        left += HEADER_BYTES;
        break;
      }
      left -= length + Integer.BYTES;
      if (length > MAX_EVENT_BYTES) {
        problem = "has an event of more than 32 MB, which is left out.";
        in.skipNBytes(length + Integer.BYTES);
      } else if (!readEvent(in, (int) length, events)) {
        problem = "is damaged, so only its intact events are imported.";
      }
    }
    return problem == null && left > 0
        ? Optional.of("ends in the middle of an event; those before it are imported.")
        : Optional.ofNullable(problem);
  }

  private static boolean readEvent(DataInputStream in, int length, Consumer<byte[]> events)
      throws IOException {
    byte[] event = new byte[length];
    in.readFully(event);
    boolean intact = Integer.reverseBytes(in.readInt()) == checksum(event, length);
    if (intact) {
      events.accept(event);
    }
    return intact;
  }

  private static boolean isIntact(ByteBuffer header) {
    byte[] length = new byte[Long.BYTES];
    header.get(0, length);
    return header.getLong(0) >= 0 && header.getInt(Long.BYTES) == checksum(length, Long.BYTES);
  }

  private static int checksum(byte[] data, int length) {
    CRC32C crc = new CRC32C();
    crc.update(data, 0, length);
    return Integer.rotateRight((int) crc.getValue(), 15) + MASK_DELTA;
  }
}
