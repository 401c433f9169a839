package io.trainyard.desktop.kind.sound;

import io.trainyard.contract.dataset.SoundPreparation;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import javax.sound.sampled.AudioFormat;
import javax.sound.sampled.AudioSystem;
import javax.sound.sampled.DataLine;
import javax.sound.sampled.LineUnavailableException;
import javax.sound.sampled.SourceDataLine;
import javax.sound.sampled.TargetDataLine;

/** The default speaker and microphone of this computer. Each is open only while it is used. */
final class SystemAudio implements AudioDevice {
  private static final AudioFormat FORMAT =
      new AudioFormat(SoundPreparation.RATE, Short.SIZE, 1, true, false);

  /** A block lasts 50 ms, so a click stops the sound within that time. */
  private static final int BLOCK = SoundPreparation.RATE / 20;

  private static final int BLOCK_BYTES = BLOCK * Short.BYTES;
  private static final int BUFFER_BYTES = 6 * BLOCK_BYTES;

  @Override
  public void play(float[] samples, BooleanSupplier wanted) throws LineUnavailableException {
    try (SourceDataLine speaker = line(SourceDataLine.class)) {
      speaker.open(FORMAT, BUFFER_BYTES);
      speaker.start();
      for (int from = 0; from < samples.length && wanted.getAsBoolean(); from += BLOCK) {
        ByteBuffer block = ByteBuffer.allocate(BLOCK_BYTES).order(ByteOrder.LITTLE_ENDIAN);
        for (int i = from; i < Math.min(samples.length, from + BLOCK); i++) {
          block.putShort((short) (samples[i] * Short.MAX_VALUE));
        }
        speaker.write(block.array(), 0, block.position());
      }
      if (wanted.getAsBoolean()) {
        speaker.drain();
      }
    }
  }

  @Override
  public void record(Predicate<float[]> receiver) throws LineUnavailableException {
    try (TargetDataLine microphone = line(TargetDataLine.class)) {
      microphone.open(FORMAT);
      microphone.start();
      float[] samples;
      do {
        ByteBuffer block = ByteBuffer.allocate(BLOCK_BYTES).order(ByteOrder.LITTLE_ENDIAN);
        if (microphone.read(block.array(), 0, block.capacity()) < block.capacity()) {
          throw new LineUnavailableException("the microphone has stopped");
        }
        samples = new float[BLOCK];
        for (int i = 0; i < BLOCK; i++) {
          samples[i] = block.getShort() / -(float) Short.MIN_VALUE;
        }
      } while (receiver.test(samples));
    }
  }

  private static <T extends DataLine> T line(Class<T> kind) throws LineUnavailableException {
    DataLine.Info wanted = new DataLine.Info(kind, FORMAT);
    if (!AudioSystem.isLineSupported(wanted)) {
      throw new LineUnavailableException("no device offers " + wanted);
    }
    return kind.cast(AudioSystem.getLine(wanted));
  }
}
