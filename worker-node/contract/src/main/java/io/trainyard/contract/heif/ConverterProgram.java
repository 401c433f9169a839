package io.trainyard.contract.heif;

import io.trainyard.contract.model.PictureUse;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** An installed converter. It works in a private folder, and sees only file names of ours. */
record ConverterProgram(Path path) {
  /** The fastest first. Windows has another convert.exe, which is therefore not named. */
  static final List<String> NAMES =
      List.of("sips", "heif-dec", "heif-convert", "magick", "magick.exe", "convert");

  /** PNG loses nothing, but takes seconds for a photo. */
  private static final long MAX_PNG_PIXELS = 1_000_000;

  private static final String QUALITY = "92";

  /** Returns a JPEG or PNG file; empty if the program fails or does not end in time. */
  Optional<byte[]> convert(HeifFile picture, Duration limit) throws IOException {
    Path folder = Files.createTempDirectory("trainyard-heif");
    try {
      String in = picture.isAvif() ? "in.avif" : "in.heic";
      Files.write(folder.resolve(in), is("sips") ? picture.bytes() : picture.onlyMainPicture());
      String format =
          picture.isTransparent() || picture.pixels() <= MAX_PNG_PIXELS ? "png" : "jpeg";
      Path out = folder.resolve("out." + format);
      boolean done = run(arguments(in, format), folder, limit) && Files.isRegularFile(out);
      return done && Files.size(out) > 0 && Files.size(out) <= PictureUse.MAX_STORED_FILE_BYTES
          ? Optional.of(Files.readAllBytes(out))
          : Optional.empty();
    } finally {
      try (Stream<Path> files = Files.walk(folder)) {
        for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(file);
        }
      }
    }
  }

  private boolean is(String start) {
    return String.valueOf(path.getFileName()).startsWith(start);
  }

  private List<String> arguments(String in, String format) {
    String out = "out." + format;
    if (is("sips")) {
      return List.of("-s", "format", format, in, "--out", out);
    }
    // With the format in front, ImageMagick does not choose another decoder by the content.
    return is("heif-")
        ? List.of("-q", QUALITY, in, out)
        : List.of("heic:" + in + "[0]", "-depth", "8", "-quality", QUALITY, out);
  }

  private boolean run(List<String> arguments, Path folder, Duration limit) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(path.toString()).directory(folder.toFile());
    builder.command().addAll(arguments);
    builder.environment().keySet().removeIf(name -> name.matches("TRAINYARD_.*|HF_TOKEN"));
    builder.environment().put("MAGICK_TEMPORARY_PATH", folder.toString());
    Process process;
    try {
      process = builder.redirectErrorStream(true).redirectOutput(Redirect.DISCARD).start();
    } catch (IOException e) {
      return false; // a broken installation: the next converter is tried
    }
    try {
      return process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS) && process.exitValue() == 0;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the conversion was cancelled");
    } finally {
      if (process.isAlive()) {
        List<ProcessHandle> children = process.descendants().toList();
        process.destroyForcibly();
        children.forEach(ProcessHandle::destroyForcibly);
      }
    }
  }
}
