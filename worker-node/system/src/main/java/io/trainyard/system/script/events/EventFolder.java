package io.trainyard.system.script.events;

import io.trainyard.system.script.events.Event.Value;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/**
 * The event files of one writer's folder. A first pass finds what kind of folder it is, and where
 * the training was restarted, so that the second can pass events on without holding any back.
 */
final class EventFolder {
  private record Restart(long position, long step) {}

  private final Path path;
  private final List<EventFile> files;

  /** Ascending in both components, because a restart at a lower step covers earlier ones. */
  private final Deque<Restart> restarts = new ArrayDeque<>();

  // Two of each are enough to tell the kinds apart.
  private final Set<String> tags = new HashSet<>();
  private final Set<Long> steps = new HashSet<>();
  private final CRC32C checksum = new CRC32C();
  private boolean hyperparameters;
  private long firstAt;
  private long position;

  /** Reads the files, which must be in the order of writing. */
  EventFolder(Path path, List<EventFile> files, Consumer<byte[]> progress) {
    this.path = path;
    this.files = List.copyOf(files);
    for (EventFile file : files) {
      // The second pass reports the damage.
      var _ = file.read(progress.andThen(this::survey));
    }
  }

  private void survey(byte[] bytes) {
    position++;
    checksum.update(bytes);
    try {
      Event event = Event.parse(bytes);
      firstAt = firstAt == 0 ? event.at() : firstAt;
      if (event.isRestart()) {
        long step = event.step();
        restarts.removeIf(earlier -> earlier.step() >= step);
        restarts.add(new Restart(position, step));
      } else if (tags.size() < 2 || steps.size() < 2) {
        surveyValues(event);
      }
    } catch (IOException _) {
      // The decoder reports it in the second pass.
      return;
    }
  }

  private void surveyValues(Event event) throws IOException {
    for (Value value : event.values()) {
      if (value.tag().startsWith(Value.HPARAMS_TAG)) {
        hyperparameters |= !value.hyperparameters().isEmpty();
        continue;
      }
      if (tags.size() < 2) {
        tags.add(value.tag());
      }
      if (steps.size() < 2) {
        steps.add(event.step());
      }
    }
  }

  /** Passes on the events, except those that a later restart has made void. */
  void read(Consumer<byte[]> events, Consumer<String> notices) {
    Deque<Restart> ahead = new ArrayDeque<>(restarts);
    position = 0;
    for (EventFile file : files) {
      file.read(
              event -> {
                position++;
                if (!ahead.isEmpty() && ahead.getFirst().position() == position) {
                  ahead.removeFirst();
                }
                if (ahead.isEmpty() || !isFrom(ahead.getFirst().step(), event)) {
                  events.accept(event);
                }
              })
          .ifPresent(notices);
    }
  }

  private static boolean isFrom(long step, byte[] event) {
    try {
      return Event.parse(event).step() >= step;
    } catch (IOException _) {
      // The decoder reports it.
      return false;
    }
  }

  Path path() {
    return path;
  }

  List<EventFile> files() {
    return files;
  }

  /** The time of its first event, in milliseconds since 1970. */
  long firstAt() {
    return firstAt;
  }

  /** Returns a line that changes whenever its events do. */
  String fingerprint() {
    return "%08x %s".formatted(checksum.getValue(), files.getFirst().path().getFileName());
  }

  boolean hasData() {
    return hyperparameters || !tags.isEmpty();
  }

  /** Whether {@code add_hparams} has written it. */
  boolean isResult() {
    return hyperparameters && steps.size() <= 1;
  }

  /** Whether {@code add_scalars} of a writer in that folder has written it. */
  boolean isCurveOf(Path main) {
    return tags.size() == 1
        && EventNames.curve(relativeTo(main), tags.iterator().next()).isPresent();
  }

  String relativeTo(Path main) {
    return main.relativize(path).toString().replace(path.getFileSystem().getSeparator(), "/");
  }
}
