package io.trainyard.system.script;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.network.NetworkSample;
import io.trainyard.contract.script.PackedPoints;
import io.trainyard.contract.script.ScriptBatch;
import io.trainyard.contract.script.ScriptLimits;
import io.trainyard.contract.script.ScriptMedia;
import io.trainyard.contract.script.ScriptOutput;
import io.trainyard.contract.script.ScriptPoint;
import io.trainyard.contract.script.ScriptProbe;
import io.trainyard.contract.script.Secrets;
import io.trainyard.contract.telemetry.Metric;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Gathers what a script reports into batches, and spools each when it is full or due, so memory
 * stays bounded. Of a flood of output, it keeps the beginning and the end. Thread-safe.
 */
final class BatchCutter {
  private static final long WINDOW_NANOS = Duration.ofSeconds(10).toNanos();
  private static final int CHARACTERS_IN_WINDOW = 1_000_000;
  private static final int COST_OF_LINE = 100;
  private static final int LAST_LINES = 100;
  private static final int MAX_UNWRITTEN = 200;

  /** About what a point and a value take in JSON. Packed, they take less. */
  private static final int POINT_BYTES = 48;

  private static final int VALUE_BYTES = 24;

  /** Takes the finished batches. */
  interface Output {
    void add(ScriptBatch batch) throws IOException;
  }

  private record Line(String text, boolean error) {}

  private final Set<Integer> errors = new HashSet<>();
  private final List<ScriptPoint> points = new ArrayList<>();
  private final List<ScriptMedia> media = new ArrayList<>();
  private final List<String> lines = new ArrayList<>();
  private final Map<String, String> config = new HashMap<>();
  private final Deque<Line> flood = new ArrayDeque<>();
  private final Deque<ScriptBatch> unwritten = new ArrayDeque<>();
  private final Output out;
  private final String secret;
  private final Consumer<String> notices;
  private Metric.@Nullable WorkerLoad load;
  private volatile UnaryOperator<String> secrets = UnaryOperator.identity();
  private boolean due;
  private int bytes;
  private long sequence;
  private long lastStep;
  private long nextLine = 1;
  private long windowStart = System.nanoTime();
  private long characters;
  private long leftOut;

  BatchCutter(Output out, String secret, Consumer<String> notices) {
    this.out = out;
    this.secret = secret;
    this.notices = notices;
  }

  /** Adds a line of the script's standard output. */
  void print(String text) {
    print(new Line(text, false));
  }

  void printError(String text) {
    print(new Line(text, true));
  }

  private synchronized void print(Line line) {
    characters += COST_OF_LINE + Math.min(line.text().length(), ScriptLimits.MAX_LINE_LENGTH);
    if (characters <= CHARACTERS_IN_WINDOW) {
      addLine(line);
    } else if (flood.add(line) && flood.size() > LAST_LINES) {
      flood.removeFirst();
      leftOut++;
    }
  }

  private void addLine(Line line) {
    String wide = Words.safeLine(hidden(line.text(), ScriptLimits.MAX_LINE_LENGTH));
    String text = ScriptLimits.shortened(wide, ScriptLimits.MAX_LINE_LENGTH);
    makeRoom(List.of(text, lines.size()));
    if (line.error()) {
      errors.add(lines.size());
    }
    lines.add(text);
  }

  synchronized void add(ScriptPoint point) {
    int size = POINT_BYTES;
    for (String name : point.values().keySet()) {
      size += VALUE_BYTES + name.length();
    }
    reserve(size);
    points.add(point);
    lastStep = Math.max(lastStep, point.step());
  }

  synchronized void continueAt(long step) {
    lastStep = Math.max(lastStep, step);
  }

  /** For values that are measured by the clock, and must not change the step of the run. */
  synchronized void addAtLastStep(Map<String, Double> values) {
    add(new ScriptPoint(lastStep, System.currentTimeMillis(), values));
  }

  /** Masks secrets, and makes the item fit the limits. A large picture takes a while. */
  void add(ScriptMedia item) {
    if (!ScriptLimits.isName(item.name())) {
      notices.accept(ScriptLimits.nameNotice("picture, text or histogram", item.name()));
      return;
    }
    switch (item) {
      case ScriptMedia.Picture picture -> addFitted(picture);
      case ScriptMedia.Text(String name, long step, long at, String text) ->
          keep(new ScriptMedia.Text(name, step, at, hidden(text)));
      case ScriptMedia.Histogram histogram -> keep(histogram);
    }
  }

  private void addFitted(ScriptMedia.Picture picture) {
    String caption = picture.caption() == null ? null : hidden(picture.caption());
    Pictures.fitted(picture.data())
        .ifPresentOrElse(
            data ->
                keep(
                    new ScriptMedia.Picture(
                        picture.name(), picture.step(), picture.at(), data, caption)),
            () ->
                notices.accept(
                    "A picture of \"%s\" is left out: it must be an intact PNG, JPEG or GIF file of at most 100 megapixels."
                        .formatted(picture.name())));
  }

  private synchronized void keep(ScriptMedia item) {
    ScriptMedia shortened = item.shortened();
    makeRoom(shortened);
    media.add(shortened);
  }

  synchronized void set(String name, String value) {
    String text = hidden(value, ScriptLimits.MAX_SETTING_LENGTH);
    makeRoom(List.of(name, text));
    config.put(name, text);
  }

  /** A measurement of the network ends the batch, so it stays together with its points. */
  synchronized void addMeasurement(@Nullable NetworkSample network, @Nullable ScriptProbe probe) {
    if (network != null || probe != null) {
      makeRoom(Arrays.asList(network, probe));
      cut(network, probe);
    }
  }

  synchronized void load(Metric.WorkerLoad measured) {
    load = measured;
    due = true;
  }

  synchronized void tick() {
    if (System.nanoTime() - windowStart >= WINDOW_NANOS) {
      endWindow();
    }
    cut(null, null);
  }

  /** Spools all that is held back. */
  synchronized void finish() {
    endWindow();
    cut(null, null);
    write(0);
  }

  private void endWindow() {
    if (leftOut > 0) {
      addLine(
          new Line(
              String.format(Locale.ROOT, "trainyard: %,d lines are left out here.", leftOut),
              true));
    }
    while (!flood.isEmpty()) {
      addLine(flood.removeFirst());
    }
    leftOut = 0;
    characters = 0;
    windowStart = System.nanoTime();
  }

  void hide(UnaryOperator<String> masking) {
    secrets = masking;
  }

  String hidden(String text) {
    return secrets.apply(text.replace(secret, Secrets.MASK));
  }

  private String hidden(String text, int most) {
    return ScriptLimits.shortened(hidden(text), most);
  }

  private void makeRoom(Object part) {
    reserve(Json.bytes(part).length + 1);
  }

  private void reserve(int size) {
    if (bytes + size > ScriptLimits.MAX_BATCH_BYTES - 1_000) {
      cut(null, null);
    }
    bytes += size;
    due = true;
  }

  private void cut(@Nullable NetworkSample network, @Nullable ScriptProbe probe) {
    if (!due) {
      write(MAX_UNWRITTEN);
      return;
    }
    ScriptOutput output =
        lines.isEmpty()
            ? null
            : new ScriptOutput(
                nextLine,
                System.currentTimeMillis(),
                lines,
                errors.isEmpty() ? null : Set.copyOf(errors));
    ScriptBatch batch =
        new ScriptBatch(
            ++sequence,
            PackedPoints.of(points),
            output,
            config.isEmpty() ? null : config,
            network,
            probe,
            load,
            media);
    nextLine += lines.size();
    points.clear();
    media.clear();
    lines.clear();
    errors.clear();
    config.clear();
    bytes = 0;
    due = false;
    unwritten.add(batch);
    write(MAX_UNWRITTEN);
  }

  /** The script has been told that its batches are stored, so some may wait for a failing disk. */
  private void write(int mayWait) {
    try {
      for (; !unwritten.isEmpty(); unwritten.removeFirst()) {
        out.add(unwritten.getFirst());
      }
    } catch (IOException e) {
      if (unwritten.size() > mayWait) {
        unwritten.removeLast();
        notices.accept(Spool.failure(e));
      }
    }
  }
}
