package io.trainyard.system.converter;

import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Converts with the first installed program that can. Programs are looked for each time, so that a
 * new one needs no restart. Blocking; thread-safe.
 */
public final class HeifConverter {
  /** Converters take about 5 bytes of memory for each pixel. */
  public static final long MAX_PIXELS = 110_000_000;

  public static final HeifConverter INSTALLED =
      new HeifConverter(ConverterProgram.SEARCH_PATH, Duration.ofSeconds(30), Clock.systemUTC());

  /**
   * A program that cannot convert at all is skipped for this multiple of the time that it wasted.
   */
  private static final int REST = 10;

  /** The time limit is granted once more for every so many pixels. */
  private static final long PIXELS_IN_LIMIT = 10_000_000;

  // These grey test pictures tell a damaged picture from a program that lacks the codec. Like the
  // photos of phones, the HEIC is made of tiles.
  static final HeifFile HEIC =
      sample(
          """
          AAAAHGZ0eXBoZWljAAAAAG1pZjFoZWljbWlhZgAAAbdtZXRhAAAAAAAAACFoZGxyAAAAAAAAAABwaWN0AAAAAAAA
          AAAAAAAAAAAAAA5waXRtAAAAAAABAAAAOmlsb2MAAAAARAAAAwABAAAAAQAAAdsAAAAIAAIAAAABAAAB4wAAABAA
          AwAAAAEAAAHzAAAAEAAAAE1paW5mAAAAAAADAAAAFWluZmUCAAAAAAEAAGdyaWQAAAAAFWluZmUCAAABAAIAAGh2
          YzEAAAAAFWluZmUCAAABAAMAAGh2YzEAAAAAHGlyZWYAAAAAAAAAEGRpbWcAAQACAAIAAwAAANlpcHJwAAAAsGlw
          Y28AAAByaHZjQwEECAAAAAAAAAAAAB7wAPz8+PgAAA8DIAABABdAAQwB//8ECAAAAwCf+AAAAwAAHroCQCEAAQAm
          QgEBBAgAAAMAn/gAAAMAAB7AggQWW6kkprmwIAAAAwAgAAADACEiAAEAB0QBwXKwIkAAAAAUaXNwZQAAAAAAAABA
          AAAAQAAAAA5waXhpAAAAAAEIAAAAFGlzcGUAAAAAAAAAgAAAAEAAAAAhaXBtYQAAAAAAAAADAAECBAMAAgOBAgMA
          AwOBAgMAAAAwbWRhdAAAAAEAgABAAAAADCgBrgow9B3ktfxQwAAAAAwoAa4KMPQd5LX8UMA=\
          """);
  static final HeifFile AVIF =
      sample(
          """
          AAAAHGZ0eXBhdmlmAAAAAGF2aWZtaWYxbWlhZgAAAOhtZXRhAAAAAAAAACFoZGxyAAAAAAAAAABwaWN0AAAAAAAA
          AAAAAAAAAAAAAA5waXRtAAAAAAABAAAAImlsb2MAAAAAREAAAQABAAAAAAEMAAEAAAAAAAAAFQAAACNpaW5mAAAA
          AAABAAAAFWluZmUCAAAAAAEAAGF2MDEAAAAAaGlwcnAAAABJaXBjbwAAABNjb2xybmNseAACAAIABoAAAAAMYXYx
          Q4EAHAAAAAAUaXNwZQAAAAAAAABAAAAAQAAAAA5waXhpAAAAAAEIAAAAF2lwbWEAAAAAAAAAAQABBIGCA4QAAAAd
          bWRhdBIACgYYFX/9hUAyCR+Q//EAvQSfQA==\
          """);

  private final String searchPath;
  private final Duration limit;
  private final Clock clock;
  private final Map<Ability, Instant> restsUntil = new ConcurrentHashMap<>();

  private record Ability(ConverterProgram program, boolean avif) {}

  /**
   * @param searchPath the folders of programs, as in PATH
   * @param limit the time that a program gets for a small picture
   */
  public HeifConverter(String searchPath, Duration limit, Clock clock) {
    this.searchPath = searchPath;
    this.limit = limit;
    this.clock = clock;
  }

  public sealed interface Result {
    /** A JPEG or PNG file. If its pixels are not upright, its EXIF data says so. */
    @SuppressWarnings("ArrayRecordComponent")
    record Converted(byte[] file) implements Result {}

    /** Programs that convert other pictures fail with this one. */
    record Undecodable() implements Result {}

    /** No program has the codec; {@link InstallCommand} helps. */
    record NoConverter() implements Result {}
  }

  private static HeifFile sample(String base64) {
    return HeifFile.read(Base64.getMimeDecoder().decode(base64)).orElseThrow();
  }

  public Result convert(HeifFile picture) throws IOException {
    if (picture.pixels() > MAX_PIXELS) {
      return new Result.Undecodable();
    }
    Duration time = limit.multipliedBy(1 + picture.pixels() / PIXELS_IN_LIMIT);
    Result failure = new Result.NoConverter();
    for (ConverterProgram program : ConverterProgram.find(ConverterProgram.NAMES, searchPath)) {
      Ability ability = new Ability(program, picture.isAvif());
      Instant start = clock.instant();
      if (start.isBefore(restsUntil.getOrDefault(ability, start))) {
        continue;
      }
      Optional<byte[]> converted = program.convert(picture, time);
      if (converted.isPresent()) {
        return new Result.Converted(converted.get());
      } else if (program.convert(picture.isAvif() ? AVIF : HEIC, limit).isPresent()) {
        failure = new Result.Undecodable();
      } else {
        Duration lost = Duration.between(start, clock.instant());
        restsUntil.put(ability, clock.instant().plus(lost.multipliedBy(REST)));
      }
    }
    return failure;
  }

  /** Returns whether both HEIC and AVIF can be converted. */
  public boolean works() throws IOException {
    return convert(HEIC) instanceof Result.Converted && convert(AVIF) instanceof Result.Converted;
  }
}
