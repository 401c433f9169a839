package io.trainyard.system.script.events;

import com.google.protobuf.CodedOutputStream;
import io.trainyard.contract.script.ScriptMedia;
import io.trainyard.contract.script.ScriptPoint;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32C;

/** Writes events and their files. */
final class SampleEvents {
  private SampleEvents() {}

  /** Collects what a decoder finds; values as "name@step=value". */
  static final class Found {
    final List<String> values = new ArrayList<>();
    final Map<String, String> settings = new LinkedHashMap<>();
    final List<ScriptMedia> media = new ArrayList<>();
    final List<String> notices = new ArrayList<>();

    EventDecoder.Listener listener() {
      return new EventDecoder.Listener(this::add, settings::put, media::add, notices::add);
    }

    private void add(ScriptPoint point) {
      point.values().forEach((name, value) -> values.add(name + "@" + point.step() + "=" + value));
    }
  }

  /** Takes field numbers, each followed by its value. */
  static byte[] message(Object... fields) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    CodedOutputStream out = CodedOutputStream.newInstance(bytes);
    for (int i = 0; i < fields.length; i += 2) {
      int number = (Integer) fields[i];
      switch (fields[i + 1]) {
        case Integer value -> out.writeInt64(number, value);
        case Float value -> out.writeFloat(number, value);
        case Double value -> out.writeDouble(number, value);
        case String value -> out.writeString(number, value);
        default -> out.writeByteArray(number, (byte[]) fields[i + 1]);
      }
    }
    out.flush();
    return bytes.toByteArray();
  }

  static byte[] packed(double... numbers) {
    ByteBuffer bytes = ByteBuffer.allocate(8 * numbers.length).order(ByteOrder.LITTLE_ENDIAN);
    bytes.asDoubleBuffer().put(numbers);
    return bytes.array();
  }

  /** Takes the fields of a summary's value. */
  static byte[] event(int step, Object... value) throws IOException {
    return message(1, 1.7e9, 2, step, 5, message(1, message(value)));
  }

  static byte[] scalar(String tag, int step, float value) throws IOException {
    return event(step, 1, tag, 2, value);
  }

  static byte[] plugin(String name) throws IOException {
    return message(1, message(1, name));
  }

  static byte[] hyperparameter(String name, int kind, Object value) throws IOException {
    byte[] session = message(3, message(1, message(1, name, 2, message(kind, value))));
    byte[] metadata = message(1, message(1, "hparams", 2, session));
    return event(0, 1, "_hparams_/session_start_info", 9, metadata);
  }

  static byte[] restart(int step) throws IOException {
    return message(2, step, 7, message(1, 1));
  }

  static byte[] records(byte[]... events) {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    for (byte[] event : events) {
      ByteBuffer length = ByteBuffer.allocate(8).order(ByteOrder.LITTLE_ENDIAN);
      file.writeBytes(checked(length.putLong(event.length).array()));
      file.writeBytes(checked(event));
    }
    return file.toByteArray();
  }

  private static byte[] checked(byte[] data) {
    CRC32C crc = new CRC32C();
    crc.update(data);
    int sum = (int) crc.getValue();
    return ByteBuffer.allocate(data.length + 4)
        .order(ByteOrder.LITTLE_ENDIAN)
        .put(data)
        .putInt(((sum >>> 15) | (sum << 17)) + 0xa282ead8)
        .array();
  }

  static Path write(Path folder, int time, byte[]... events) throws IOException {
    Path file = Files.createDirectories(folder).resolve("events.out.tfevents." + time + ".host");
    return Files.write(file, records(events));
  }
}
