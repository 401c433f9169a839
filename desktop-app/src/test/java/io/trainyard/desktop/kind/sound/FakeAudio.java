package io.trainyard.desktop.kind.sound;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import javafx.application.Platform;
import javax.sound.sampled.LineUnavailableException;

/** A speaker that plays until the test lets it end, and a microphone that hears a tone. */
final class FakeAudio implements AudioDevice {
  static final int BLOCK = 700;

  final Semaphore endings = new Semaphore(0);
  final BlockingQueue<String> played = new LinkedBlockingQueue<>();
  volatile boolean connected = true;
  float level = 0.5f;
  int blocks;
  IntConsumer beforeBlock = number -> {};

  @Override
  public void play(float[] samples, BooleanSupplier wanted) throws LineUnavailableException {
    check();
    String thread = Platform.isFxApplicationThread() ? " on the JavaFX thread" : "";
    endings.acquireUninterruptibly();
    played.add(samples.length + (wanted.getAsBoolean() ? " to the end" : " stopped") + thread);
  }

  @Override
  public void record(Predicate<float[]> receiver) throws LineUnavailableException {
    check();
    float[] tone = new float[BLOCK];
    for (int i = 0; i < BLOCK; i++) {
      tone[i] = level * (float) Math.sin(i / 5.0);
    }
    do {
      beforeBlock.accept(blocks++);
    } while (receiver.test(tone));
  }

  private void check() throws LineUnavailableException {
    if (!connected) {
      throw new LineUnavailableException();
    }
  }
}
