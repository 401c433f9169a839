package io.trainyard.data.extension.sound.file;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.io.UnsupportedEncodingException;
import org.jflac.FLACDecoder;
import org.jflac.FrameListener;
import org.jflac.frame.Frame;
import org.jflac.metadata.Metadata;
import org.jflac.metadata.StreamInfo;
import org.jspecify.annotations.Nullable;

/** Decodes FLAC of up to 24 bits with jFLAC. */
final class FlacDecoder implements SoundDecoder {
  private static final int STREAM_INFO_END = 42;
  private static final int MAX_BITS = 24;

  private final FLACDecoder decoder;
  private final StreamInfo info;

  FlacDecoder(InputStream in) throws IOException {
    // The library would keep tags and covers, in arrays of any size that the file states.
    byte[] start = in.readNBytes(STREAM_INFO_END);
    for (boolean last = start[4] < 0; !last; ) {
      int block = new DataInputStream(in).readInt();
      in.skipNBytes(block & 0xFF_FFFF);
      last = block < 0;
    }
    start[4] = Byte.MIN_VALUE;
    decoder = new FLACDecoder(new SequenceInputStream(new ByteArrayInputStream(start), in));
    decoder.addFrameListener(new EndAtDamage());
    info = decoder.readStreamInfo();
    if (info.getBitsPerSample() > MAX_BITS) {
      throw new UnsupportedEncodingException("a FLAC file of " + info.getBitsPerSample() + " bits");
    }
  }

  @Override
  public int rate() {
    return info.getSampleRate();
  }

  @Override
  public float @Nullable [] next() throws IOException {
    long left = info.getTotalSamples() - decoder.getSamplesDecoded();
    Frame frame = left > 0 || info.getTotalSamples() == 0 ? decoder.readNextFrame() : null;
    if (frame == null) {
      if (left > 0) {
        throw new EOFException("the header states " + left + " more samples");
      }
      return null;
    }
    float[] mono = new float[frame.header.blockSize];
    float scale = Math.scalb(1f, 1 - frame.header.bitsPerSample) / frame.header.channels;
    for (int channel = 0; channel < frame.header.channels; channel++) {
      int[] samples = decoder.getChannelData()[channel].getOutput();
      for (int i = 0; i < mono.length; i++) {
        mono[i] += samples[i] * scale;
      }
    }
    return mono;
  }

  /** The library would skip damage in silence, and decode whatever looks like a frame. */
  private static final class EndAtDamage implements FrameListener {
    @Override
    public void processMetadata(Metadata metadata) {}

    @Override
    public void processFrame(Frame frame) {}

    @Override
    public void processError(String message) {
      throw new IllegalStateException(message);
    }
  }
}
