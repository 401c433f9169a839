package io.trainyard.node.monitor;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.trainyard.contract.codec.Json;
import io.trainyard.system.file.PatientFiles;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * A file that follows what is in memory, with a JSON value on each line. A failure of the disk is
 * only logged, because a later write makes up for it. Not thread-safe.
 */
final class HistoryFile<T> {
  static final int MAX_APPENDED = 360;
  private static final Logger LOG = LoggerFactory.getLogger(HistoryFile.class);

  private final Path file;
  private final Class<T> type;
  private final List<T> pending = new ArrayList<>();
  private int appended;
  private boolean failing;

  /** The first write replaces the file, because a kill may have torn its last line. */
  private boolean appendable;

  private boolean behind;

  HistoryFile(Path file, Class<T> type) {
    this.file = file;
    this.type = type;
  }

  /** Leaves out damaged lines. */
  List<T> read() {
    try {
      return Files.exists(file)
          ? new String(Files.readAllBytes(file), UTF_8).lines().flatMap(this::parse).toList()
          : List.of();
    } catch (IOException e) {
      LOG.atWarn().log("The history in {} cannot be read: {}", file, e.toString());
      return List.of();
    }
  }

  private Stream<T> parse(String line) {
    try {
      return Stream.ofNullable(Json.read(line.getBytes(UTF_8), type));
    } catch (IOException e) {
      LOG.atInfo().log("A damaged line of {} is left out.", file);
      return Stream.empty();
    }
  }

  /** Notes a line for the next {@link #save}. */
  void append(T line) {
    behind = true;
    appendable &= ++appended <= MAX_APPENDED;
    if (appendable) {
      pending.add(line);
    }
  }

  /** Makes the next {@link #save} replace the file. */
  void outdate() {
    behind = true;
    appendable = false;
  }

  /** Returns whether the file has all that is in memory. */
  boolean save(Supplier<List<T>> all) {
    try {
      if (behind && appendable) {
        Files.writeString(file, lines(pending), StandardOpenOption.APPEND);
      } else if (behind) {
        replace(lines(all.get()));
      }
      behind = false;
    } catch (IOException e) {
      LOG.atLevel(failing ? Level.DEBUG : Level.WARN)
          .log("The history stays in memory until {} can be written: {}", file, e.toString());
      outdate();
    }
    failing = behind;
    pending.clear();
    return !behind;
  }

  private void replace(String text) throws IOException {
    Path part = Path.of(file + ".part");
    Files.createDirectories(Objects.requireNonNull(file.getParent()));
    try {
      // Without the sync, a power cut could leave an empty file in place of the old one.
      try (FileOutputStream out = new FileOutputStream(part.toFile())) {
        out.write(text.getBytes(UTF_8));
        out.getFD().sync();
      }
      PatientFiles.move(part, file, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      PatientFiles.delete(part);
    }
    appendable = true;
    appended = 0;
  }

  private String lines(List<T> values) {
    return values.stream().map(value -> Json.text(value) + "\n").collect(Collectors.joining());
  }
}
