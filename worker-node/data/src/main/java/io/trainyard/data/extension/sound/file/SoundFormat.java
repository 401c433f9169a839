package io.trainyard.data.extension.sound.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The containers of sounds, told by their first bytes, and named as FFmpeg names them. */
enum SoundFormat {
  WAV("(RIFF|RF64)....WAVE"),
  FLAC("fLaC"),
  OGG("OggS"),
  MP3("\\xFF[\\xE2-\\xE5\\xF2-\\xF5\\xFA-\\xFD]"),
  AAC("\\xFF[\\xF0\\xF1\\xF8\\xF9]"),
  M4A("....ftyp(?!hei|mif1|avif)"),
  WEBM("\\x1A\\x45\\xDF\\xA3"),
  AIFF("FORM....AIF"),
  CAF("caff"),
  AMR("#!AMR"),
  AU("\\.snd"),
  ASF("\\x30\\x26\\xB2\\x75");

  private static final int START_BYTES = 48;
  private static final Pattern TAG =
      Pattern.compile("ID3[\\x02-\\x04]..[\\x00-\\x7F]{4}", Pattern.DOTALL);

  private final Pattern start;

  SoundFormat(String start) {
    this.start = Pattern.compile(start, Pattern.DOTALL);
  }

  /** Reads past the ID3 tags, which can precede several formats, and no further. */
  static Optional<SoundFormat> of(BufferedInputStream in) throws IOException {
    boolean tagged = false;
    for (String tag = peek(in); TAG.matcher(tag).lookingAt(); tag = peek(in)) {
      in.skipNBytes(
          10L + tag.substring(6, 10).chars().reduce(0, (size, bits) -> (size << 7) | bits));
      tagged = true;
    }
    String first = peek(in);
    Optional<SoundFormat> found =
        Stream.of(values()).filter(format -> format.start.matcher(first).lookingAt()).findFirst();
    // Some programs leave zeros between the tag and the first frame.
    return found.isEmpty() && tagged ? Optional.of(MP3) : found;
  }

  private static String peek(BufferedInputStream in) throws IOException {
    in.mark(START_BYTES);
    String first = new String(in.readNBytes(START_BYTES), ISO_8859_1);
    in.reset();
    return first;
  }

  /** Returns empty if only a converter reads this file. */
  Optional<SoundDecoder> open(BufferedInputStream in) throws IOException {
    String first = peek(in);
    return switch (this) {
      case WAV -> Optional.of(new WavDecoder(in));
      case FLAC -> Optional.of(new FlacDecoder(in));
      case MP3 -> Optional.of(new Mp3Decoder(in, first.contains("Xing") || first.contains("Info")));
      case OGG ->
          first.contains("\1vorbis") ? Optional.of(new VorbisDecoder(in)) : Optional.empty();
      default -> Optional.empty();
    };
  }

  String ending() {
    return name().toLowerCase(Locale.ROOT);
  }
}
