package io.trainyard.system.script.events;

import io.trainyard.contract.script.ScriptPoint;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;

/** The event files of one training. Not thread-safe. */
public final class EventRun {
  private final Path folder;
  private final List<EventFolder> writers;

  EventRun(Path folder, List<EventFolder> writers) {
    this.folder = folder;
    this.writers = List.copyOf(writers);
  }

  /** An absolute path. */
  public Path folder() {
    return folder;
  }

  public long bytes() {
    return writers.stream().flatMap(it -> it.files().stream()).mapToLong(EventFile::bytes).sum();
  }

  /** Tells this training from others. It stays the same if the files grow or are moved. */
  public String identity() {
    EventFolder first = Collections.min(writers, Comparator.comparingLong(EventFolder::firstAt));
    return first.files().getFirst().path().getFileName() + " " + first.firstAt();
  }

  /** Returns a line for each writer, with the checksum of its events and its first file. */
  public String listing() {
    return writers.stream().map(EventFolder::fingerprint).collect(Collectors.joining("\n"));
  }

  /**
   * Decodes all events, always in the same order.
   *
   * @param progress receives the size of each event
   */
  public void read(EventDecoder.Listener listener, LongConsumer progress) {
    JoinedPoints points = new JoinedPoints(listener.points());
    EventDecoder decoder =
        new EventDecoder(
            new EventDecoder.Listener(
                points, listener.settings(), listener.media(), listener.notices()));
    for (EventFolder writer : writers) {
      String name = writer.relativeTo(folder);
      writer.read(
          event -> {
            decoder.decode(name, event);
            progress.accept(EventFile.recordBytes(event));
          },
          listener.notices());
    }
    points.flush();
  }

  /** Each scalar is an event of its own. Joining those of a step leaves far less to send. */
  private static final class JoinedPoints implements Consumer<ScriptPoint> {
    private static final int MAX_VALUES = 100;

    private final Consumer<ScriptPoint> joined;
    private final Map<String, Double> values = new LinkedHashMap<>();
    private long step;
    private long at;

    JoinedPoints(Consumer<ScriptPoint> joined) {
      this.joined = joined;
    }

    @Override
    public void accept(ScriptPoint point) {
      point
          .values()
          .forEach((name, value) -> {
            if (point.step() != step || values.size() == MAX_VALUES || values.containsKey(name)) {
              flush();
            }
            step = point.step();
            at = point.at();
            values.put(name, value);
          });
    }

    void flush() {
      if (!values.isEmpty()) {
        joined.accept(new ScriptPoint(step, at, values));
        values.clear();
      }
    }
  }
}
