package io.trainyard.system.converter;

import io.trainyard.contract.model.PictureUse;
import io.trainyard.system.file.PatientFiles;
import java.io.File;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** An installed converter. It works in a private folder, and sees only file names of ours. */
public record ConverterProgram(Path path) {
  /** The folders of this computer's programs, as in PATH. */
  public static final String SEARCH_PATH = SearchPath.of(System.getenv());

  /** The programs that convert sounds. */
  public static final List<String> FOR_SOUNDS = List.of("ffmpeg", "ffmpeg.exe", "afconvert");

  /**
   * The programs that convert pictures, the fastest first. Windows has an unrelated convert.exe,
   * which is therefore not named. FFmpeg is for Windows, where it is the easiest to install.
   */
  static final List<String> NAMES =
      List.of("sips", "heif-dec", "heif-convert", "magick", "magick.exe", "convert", "ffmpeg.exe");

  /** PNG loses nothing, but takes seconds for a photo. */
  private static final long MAX_PNG_PIXELS = 1_000_000;

  private static final String QUALITY = "92";
  private static final int JPEG_FRAME = 0xFFC0;

  /** Returns a JPEG or PNG file; empty if the program fails or does not end in time. */
  Optional<byte[]> convert(HeifFile picture, Duration limit) throws IOException {
    Path folder = Files.createTempDirectory("trainyard-heif");
    try {
      String in = picture.isAvif() ? "in.avif" : "in.heic";
      Files.write(
          folder.resolve(in),
          is("sips") || is("ffmpeg") ? picture.bytes() : picture.onlyMainPicture());
      String format =
          picture.isTransparent() || picture.pixels() <= MAX_PNG_PIXELS ? "png" : "jpeg";
      Path out = folder.resolve("out." + format);
      boolean done = run(arguments(in, format), folder, limit) && Files.isRegularFile(out);
      return done
              && Files.size(out) > 0
              && Files.size(out) <= PictureUse.MAX_STORED_FILE_BYTES
              && (!is("ffmpeg") || isWhole(out, picture))
          ? Optional.of(Files.readAllBytes(out))
          : Optional.empty();
    } finally {
      PatientFiles.deleteTree(folder);
    }
  }

  /** Before version 8.1, FFmpeg silently returns one tile of a photo. It rounds sizes to even. */
  private static boolean isWhole(Path converted, HeifFile picture) throws IOException {
    ByteBuffer file = ByteBuffer.wrap(Files.readAllBytes(converted));
    boolean jpeg = file.getChar(0) == 0xFFD8;
    int at = 2;
    while (jpeg && file.getChar(at) != JPEG_FRAME) {
      at += 2 + file.getChar(at + 2);
    }
    int columns = jpeg ? file.getChar(at + 7) : file.getInt(16);
    int rows = jpeg ? file.getChar(at + 5) : file.getInt(20);
    return Math.abs(columns - picture.columns()) <= 1 && Math.abs(rows - picture.rows()) <= 1;
  }

  /** The programs that are installed now, in the order of their names. */
  public static List<ConverterProgram> find(List<String> names, String searchPath) {
    List<File> folders = SearchPath.folders(searchPath);
    return names.stream()
        .flatMap(name -> folders.stream().map(folder -> new File(folder, name)))
        .filter(file -> file.isFile() && file.canExecute())
        .map(file -> new ConverterProgram(file.toPath()))
        .toList();
  }

  /** Returns whether the program's name starts like this. */
  public boolean is(String start) {
    return String.valueOf(path.getFileName()).startsWith(start);
  }

  private List<String> arguments(String in, String format) {
    String out = "out." + format;
    if (is("sips")) {
      return List.of("-s", "format", format, in, "--out", out);
    } else if (is("ffmpeg")) {
      return List.of(
          ("-nostdin -protocol_whitelist file -f mov -i "
                  + in
                  + " -frames:v 1 -q:v 2 -update 1 "
                  + out)
              .split(" "));
    }
    // With the format in front, ImageMagick does not choose another decoder by the content.
    return is("heif-")
        ? List.of("-q", QUALITY, in, out)
        : List.of("heic:" + in + "[0]", "-depth", "8", "-quality", QUALITY, out);
  }

  /** Returns whether the program succeeds in time. It gets no tokens. */
  public boolean run(List<String> arguments, Path folder, Duration limit) throws IOException {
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
