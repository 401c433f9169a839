package io.trainyard.data.extension.sound.file;

import static io.trainyard.contract.dataset.SoundPreparation.RATE;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.system.converter.ConverterProgram;
import io.trainyard.system.converter.InstallCommand;
import io.trainyard.system.file.PatientFiles;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.io.UnsupportedEncodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.zip.ZipException;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.function.IOConsumer;
import org.apache.commons.io.function.IOSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decodes one file to pieces of mono samples from -1 to 1, at the rate of items. Blocking. */
public final class SoundFile {
  public static final int MAX_MINUTES = 60;

  private static final Logger LOG = LoggerFactory.getLogger(SoundFile.class);
  private static final int MAX_MEGABYTES = 2048;
  private static final int MIN_RATE = 1_000;
  private static final int MAX_RATE = 384_000;

  /** Floats may overshoot, but not like whole numbers that were never scaled. */
  private static final float MAX_VALUE = 100;

  private static final Duration CONVERSION_TIME = Duration.ofMinutes(2);

  private final IOConsumer<float[]> pieces;
  private final float[] piece;
  private long samples;
  private boolean complete = true;

  private SoundFile(int length, IOConsumer<float[]> pieces) {
    this.piece = new float[length];
    this.pieces = pieces;
  }

  /**
   * Decodes a file of any name, as far as it goes.
   *
   * @param source opens the file, perhaps more than once
   * @param length the samples of a piece
   * @param pieces receives them in their order; only the last one can be shorter
   * @return false if it is cut off or damaged after its start
   */
  public static boolean read(IOSupplier<InputStream> source, int length, IOConsumer<float[]> pieces)
      throws IOException, UnreadableSoundException {
    return read(source, length, pieces, ConverterProgram.SEARCH_PATH);
  }

  static boolean read(
      IOSupplier<InputStream> source, int length, IOConsumer<float[]> pieces, String searchPath)
      throws IOException, UnreadableSoundException {
    SoundFile file = new SoundFile(length, pieces);
    try (BufferedInputStream in = new BufferedInputStream(source.get())) {
      Optional<SoundFormat> format = SoundFormat.of(in);
      if (format.isEmpty()) {
        throw new UnreadableSoundException(ImportNote.FAULT_NO_SOUND);
      }
      if (!file.decode(format.get(), in)) {
        file.convert(
            source, format.get(), ConverterProgram.find(ConverterProgram.FOR_SOUNDS, searchPath));
      }
    } catch (ZipException | EOFException e) {
      throw new UnreadableSoundException(ImportNote.FAULT_CUT_OFF);
    }
    if (file.samples % length > 0) {
      pieces.accept(Arrays.copyOf(file.piece, (int) (file.samples % length)));
    }
    return file.complete;
  }

  public static boolean isSound(IOSupplier<InputStream> source) throws IOException {
    try (BufferedInputStream in = new BufferedInputStream(source.get())) {
      return SoundFormat.of(in).isPresent();
    } catch (EOFException e) {
      return true; // It ends within an ID3 tag, as reading it will say.
    }
  }

  /** Returns false, without passing on any samples, if no built-in decoder reads the file. */
  private boolean decode(SoundFormat format, BufferedInputStream in)
      throws IOException, UnreadableSoundException {
    SoundDecoder frames = guarded(() -> format.open(in).orElse(null));
    if (frames == null) {
      return false;
    }
    float[] block = guarded(frames::next);
    if (block == null) {
      return complete;
    } else if (frames.rate() < MIN_RATE || frames.rate() > MAX_RATE) {
      throw new UnreadableSoundException(ImportNote.FAULT_UNDECODABLE);
    }
    Resampler resampler = new Resampler(frames.rate());
    for (; block != null; block = guarded(frames::next)) {
      for (float value : block) {
        if (!(Math.abs(value) <= MAX_VALUE)) {
          throw new UnreadableSoundException(ImportNote.FAULT_SAMPLES);
        }
      }
      add(resampler.add(block));
    }
    add(resampler.finish());
    return true;
  }

  private interface Step<T> {
    @Nullable T run() throws IOException;
  }

  /** The libraries answer damage with all kinds of exceptions. */
  private <T> @Nullable T guarded(Step<T> step) throws InterruptedIOException {
    if (Thread.currentThread().isInterrupted()) {
      throw new InterruptedIOException("the decoding was cancelled");
    }
    try {
      return step.run();
    } catch (UnsupportedEncodingException e) {
      LOG.debug("A sound file needs a converter.", e);
      return null;
    } catch (IOException | RuntimeException e) {
      LOG.debug("A sound file is damaged or of an unknown variant.", e);
      complete = false;
      return null;
    }
  }

  private void add(float[] block) throws IOException, UnreadableSoundException {
    if (samples + block.length > MAX_MINUTES * 60L * RATE) {
      throw tooLong();
    }
    int at = (int) (samples % piece.length);
    samples += block.length;
    for (float value : block) {
      piece[at++] = Math.max(-1, Math.min(1, value));
      if (at == piece.length) {
        pieces.accept(piece.clone());
        at = 0;
      }
    }
  }

  private static UnreadableSoundException tooLong() {
    return new UnreadableSoundException(ImportNote.FAULT_LONG_SOUND, MAX_MINUTES, MAX_MEGABYTES);
  }

  private void convert(
      IOSupplier<InputStream> source, SoundFormat format, List<ConverterProgram> programs)
      throws IOException, UnreadableSoundException {
    // afconvert is on every Mac, but fails with many formats: only FFmpeg can call a file damaged.
    boolean needsFfmpeg = complete && programs.stream().noneMatch(program -> program.is("ffmpeg"));
    if (programs.isEmpty()) {
      throw unconverted(needsFfmpeg);
    }
    Path folder = Files.createTempDirectory("trainyard-sound");
    try {
      String name = "in." + format.ending();
      copy(source, folder.resolve(name));
      Path out = folder.resolve("out.wav");
      for (ConverterProgram program : programs) {
        if (run(program, name, format, folder) && Files.isRegularFile(out)) {
          complete = true;
          try (BufferedInputStream in = new BufferedInputStream(Files.newInputStream(out))) {
            if (decode(SoundFormat.WAV, in) && samples > 0) {
              return;
            }
          }
        }
      }
      throw unconverted(needsFfmpeg);
    } finally {
      PatientFiles.deleteTree(folder);
    }
  }

  private static UnreadableSoundException unconverted(boolean needsFfmpeg) {
    return needsFfmpeg
        ? new UnreadableSoundException(
            ImportNote.FAULT_NO_SOUND_CONVERTER, InstallCommand.ofFfmpeg())
        : new UnreadableSoundException(ImportNote.FAULT_UNDECODABLE);
  }

  private static void copy(IOSupplier<InputStream> source, Path to)
      throws IOException, UnreadableSoundException {
    try (InputStream in = source.get();
        OutputStream out = Files.newOutputStream(to)) {
      long limit = (long) MAX_MEGABYTES << 20;
      if (IOUtils.copyLarge(in, out, 0, limit) == limit) {
        throw tooLong();
      }
    }
  }

  /** FFmpeg may prefer the spatial track of a voice memo, which it cannot decode, to the first. */
  private static boolean run(ConverterProgram program, String in, SoundFormat format, Path folder)
      throws IOException {
    return program.run(arguments(program, in, format, "-vn"), folder, CONVERSION_TIME)
        || (format == SoundFormat.M4A
            && !program.is("afconvert")
            && program.run(arguments(program, in, format, "-map 0:a:0"), folder, CONVERSION_TIME));
  }

  /** The format is stated, so that FFmpeg cannot take the file for a playlist of other files. */
  private static List<String> arguments(
      ConverterProgram program, String in, SoundFormat format, String tracks) {
    String line =
        program.is("afconvert")
            ? "-f WAVE -d LEI16@" + RATE + " " + in + " out.wav"
            : "-nostdin -y -protocol_whitelist file -f %s -i %s %s -t %s -ac 1 -ar %s -c:a pcm_s16le out.wav"
                .formatted(format.ending(), in, tracks, MAX_MINUTES * 60 + 1, RATE);
    return List.of(line.split(" "));
  }
}
