package io.trainyard.desktop.kind.sound;

import io.trainyard.desktop.task.UiThread;
import io.trainyard.system.thread.DaemonThreads;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import javax.sound.sampled.LineUnavailableException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Plays one clip at a time, on a thread of its own. Use it on the JavaFX thread. */
final class ClipPlayer {
  /** A computer has one speaker, so all pages share its player. */
  static final ClipPlayer SYSTEM = new ClipPlayer(new SystemAudio());

  private static final Logger LOG = LoggerFactory.getLogger(ClipPlayer.class);

  private final AudioDevice device;
  private final Executor thread =
      Executors.newSingleThreadExecutor(DaemonThreads.named("clip-player"));
  private Runnable stopLatest = () -> {};

  enum Ending {
    OVER,
    NO_SPEAKER
  }

  ClipPlayer(AudioDevice device) {
    this.device = device;
  }

  AudioDevice device() {
    return device;
  }

  /** Stops the clip before, and plays this one. {@code onEnd} runs once, on the JavaFX thread. */
  void play(float[] samples, Consumer<Ending> onEnd) {
    stop();
    AtomicBoolean wanted = new AtomicBoolean(true);
    Consumer<Ending> end =
        ending -> {
          if (wanted.getAndSet(false)) {
            onEnd.accept(ending);
          }
        };
    stopLatest = () -> end.accept(Ending.OVER);
    thread.execute(() -> {
      Ending ending = playThrough(samples, wanted);
      UiThread.later(() -> end.accept(ending));
    });
  }

  private Ending playThrough(float[] samples, AtomicBoolean wanted) {
    try {
      device.play(samples, wanted::get);
      return Ending.OVER;
    } catch (LineUnavailableException | RuntimeException e) {
      LOG.atInfo().setCause(e).log("A clip cannot be played");
      return Ending.NO_SPEAKER;
    }
  }

  void stop() {
    stopLatest.run();
  }
}
