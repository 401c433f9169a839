package io.trainyard.system.sound;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.trainyard.contract.dataset.SoundPreparation;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.ShortBuffer;

/** The one kind of WAV file that Trainyard writes: 16 bits, mono, at the rate of items. */
public final class PlainWav {
  private static final int HEADER_BYTES = 44;
  private static final float FULL_SCALE = 32_768;

  private PlainWav() {}

  /** The file of samples from -1 to 1. */
  public static byte[] of(float[] samples) {
    int bytes = Short.BYTES * samples.length;
    ByteBuffer file = ByteBuffer.allocate(HEADER_BYTES + bytes).order(ByteOrder.LITTLE_ENDIAN);
    file.put("RIFF".getBytes(US_ASCII)).putInt(HEADER_BYTES - 8 + bytes);
    file.put("WAVEfmt ".getBytes(US_ASCII)).putInt(16).putShort((short) 1).putShort((short) 1);
    file.putInt(SoundPreparation.RATE).putInt(Short.BYTES * SoundPreparation.RATE);
    file.putShort((short) Short.BYTES).putShort((short) Short.SIZE);
    file.put("data".getBytes(US_ASCII)).putInt(bytes);
    for (float sample : samples) {
      int value = Math.round(sample * FULL_SCALE);
      file.putShort((short) Math.max(Short.MIN_VALUE, Math.min(Short.MAX_VALUE, value)));
    }
    return file.array();
  }

  /** The samples of a file that {@link #of} has written. */
  public static float[] samples(byte[] file) {
    ShortBuffer values =
        ByteBuffer.wrap(file).order(ByteOrder.LITTLE_ENDIAN).position(HEADER_BYTES).asShortBuffer();
    float[] samples = new float[values.remaining()];
    for (int i = 0; i < samples.length; i++) {
      samples[i] = values.get(i) / FULL_SCALE;
    }
    return samples;
  }
}
