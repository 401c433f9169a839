package io.trainyard.data.extension.sound.file;

import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import javazoom.jl.decoder.Bitstream;
import javazoom.jl.decoder.Decoder;
import javazoom.jl.decoder.Header;
import javazoom.jl.decoder.JavaLayerException;
import javazoom.jl.decoder.SampleBuffer;
import org.jspecify.annotations.Nullable;

/** Decodes MP3 with JLayer. */
final class Mp3Decoder implements SoundDecoder {
  /** The library fills its static tables with the first frame of any decoder, without a lock. */
  private static final Object TABLES = new Object();

  /** This many samples of silence precede the sound in a file of LAME or FFmpeg. */
  private static final int DELAY = 1105;

  private final Bitstream stream;
  private final Decoder decoder = new Decoder();
  private boolean started;
  private int skipped;

  /**
   * @param described whether the first frame has no sound, but describes the file
   */
  Mp3Decoder(InputStream in, boolean described) {
    stream = new Bitstream(in);
    skipped = described ? DELAY : 0;
  }

  @Override
  public int rate() {
    return decoder.getOutputFrequency();
  }

  @Override
  public float @Nullable [] next() throws IOException {
    try {
      Header header = stream.readFrame();
      if (header == null) {
        return null;
      }
      SampleBuffer frame;
      synchronized (started ? this : TABLES) {
        frame = (SampleBuffer) decoder.decodeFrame(header, stream);
      }
      stream.closeFrame();
      int channels = frame.getChannelCount();
      float[] mono = new float[frame.getBufferLength() / channels];
      for (int i = 0; i < mono.length * channels; i++) {
        mono[i / channels] += frame.getBuffer()[i] * 0x1p-15f / channels;
      }
      int from = !started && skipped > 0 ? mono.length : Math.min(skipped, mono.length);
      skipped -= started ? from : 0;
      started = true;
      return Arrays.copyOfRange(mono, from, mono.length);
    } catch (JavaLayerException e) {
      throw new IOException(e);
    }
  }
}
