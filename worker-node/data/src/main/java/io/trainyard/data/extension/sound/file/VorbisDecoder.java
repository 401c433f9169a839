package io.trainyard.data.extension.sound.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.jcraft.jogg.Packet;
import com.jcraft.jogg.Page;
import com.jcraft.jogg.StreamState;
import com.jcraft.jogg.SyncState;
import com.jcraft.jorbis.Block;
import com.jcraft.jorbis.Comment;
import com.jcraft.jorbis.DspState;
import com.jcraft.jorbis.Info;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/** Decodes the first stream of an Ogg Vorbis file with JOrbis. */
final class VorbisDecoder implements SoundDecoder {
  private static final int READ_BYTES = 1 << 13;
  private static final int MAX_PACKET_BYTES = 8 << 20;
  private static final int CODEBOOK_START = 0x564342;

  /** Encoders write only some tens of thousands of codebook values. */
  private static final long MAX_CODEBOOK_NUMBERS = 1 << 21;

  private static final byte[] NO_COMMENTS = "\3vorbis\0\0\0\0\0\0\0\0\1".getBytes(ISO_8859_1);

  private final InputStream in;
  private final SyncState pages = new SyncState();
  private final StreamState packets = new StreamState();
  private final Page page = new Page();
  private final Packet packet = new Packet();
  private final Info info = new Info();
  private final DspState sound = new DspState();
  private final Block block = new Block(sound);
  private boolean started;
  private boolean ended;

  VorbisDecoder(InputStream in) throws IOException {
    this.in = in;
    info.init();
    Comment comment = new Comment();
    comment.init();
    for (int header = 0; header < 3; header++) {
      boolean found = nextPacket();
      // The library allocates whatever the comments and the codebooks state.
      if (header == 1) {
        packet.packet_base = NO_COMMENTS;
        packet.packet = 0;
        packet.bytes = NO_COMMENTS.length;
      }
      if (!found
          || (header == 2 && !hasSmallCodebooks())
          || info.synthesis_headerin(comment, packet) < 0) {
        throw new IOException("no Vorbis header");
      }
    }
    sound.synthesis_init(info);
    block.init(sound);
  }

  /** A codebook starts at any bit, with 24 fixed bits, 16 of dimensions and 24 of entries. */
  private boolean hasSmallCodebooks() {
    long numbers = 0;
    long bits = 0;
    for (int i = 0; i < packet.bytes * Byte.SIZE; i++) {
      bits = (bits >>> 1) | ((long) (packet.packet_base[packet.packet + i / 8] >> (i % 8)) << 63);
      if ((bits & 0xFF_FFFF) == CODEBOOK_START) {
        long size = ((bits >>> 24) & 0xFFFF) * (bits >>> 40);
        numbers += size;
        if (size == 0 || numbers > MAX_CODEBOOK_NUMBERS) {
          return false;
        }
      }
    }
    return true;
  }

  private boolean nextPacket() throws IOException {
    long bytes = 0;
    while (packets.packetout(packet) != 1) {
      if (ended) {
        return false;
      } else if (pages.pageout(page) == 1) {
        if (!started) {
          packets.init(page.serialno());
          started = true;
        }
        ended = packets.pagein(page) == 0 && page.eos() != 0;
      } else {
        int at = pages.buffer(READ_BYTES);
        int read = in.read(pages.data, at, READ_BYTES);
        bytes += read;
        if (read < 0 || bytes > MAX_PACKET_BYTES) {
          throw new EOFException("the last Ogg page is missing");
        }
        pages.wrote(read);
      }
    }
    return true;
  }

  @Override
  public int rate() {
    return info.rate;
  }

  @Override
  public float @Nullable [] next() throws IOException {
    if (!nextPacket()) {
      return null;
    }
    if (block.synthesis(packet) == 0) {
      sound.synthesis_blockin(block);
    }
    float[][][] channels = new float[1][][];
    int[] starts = new int[info.channels];
    float[] mono = new float[Math.max(0, sound.synthesis_pcmout(channels, starts))];
    for (int i = 0; i < mono.length; i++) {
      for (int channel = 0; channel < starts.length; channel++) {
        mono[i] += channels[0][channel][starts[channel] + i] / starts.length;
      }
    }
    sound.synthesis_read(mono.length);
    return mono;
  }
}
