package io.trainyard.acceptance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Slow and fast waves with noise, in each form that people have. */
enum RecordingFiles {
  ROWS,
  LONG,
  FILES,
  TS,
  LOG;

  static final int RECORDINGS = 40;
  static final int STEPS = 48;

  /** Returns the file or folder. */
  Path write(Path folder, long seed) throws IOException {
    Random random = new Random(seed);
    Path target =
        folder.resolve(
            name().toLowerCase(Locale.ROOT)
                + seed
                + (this == FILES ? "" : this == TS ? ".ts" : ".csv"));
    StringBuilder text = new StringBuilder(header());
    for (int recording = 0; recording < RECORDINGS; recording++) {
      String label = recording / 4 % 2 == 0 ? "slow" : "fast";
      List<String> values = wave(label, random);
      if (this == FILES) {
        Files.write(
            Files.createDirectories(target.resolve(label)).resolve(recording + ".csv"), values);
      } else {
        text.append(lines(recording, label, values));
      }
    }
    return this == FILES ? target : Files.writeString(target, text);
  }

  private String header() {
    return switch (this) {
      case ROWS, FILES -> "";
      case LONG -> "id,time,x,label\n";
      case TS -> "@problemName waves\n@classLabel true slow fast\n@data\n";
      case LOG -> "time,x,label\n";
    };
  }

  private String lines(int recording, String label, List<String> values) {
    if (this == ROWS || this == TS) {
      String row = String.join(",", values);
      return this == ROWS ? label + "," + row + "\n" : row + ":" + label + "\n";
    }
    return IntStream.range(0, STEPS)
        .mapToObj(step ->
            (this == LONG ? recording + "," + step : recording * STEPS + step)
                + ","
                + values.get(step)
                + ","
                + label
                + "\n")
        .collect(Collectors.joining());
  }

  private static List<String> wave(String label, Random random) {
    double phase = random.nextDouble(2 * Math.PI);
    double speed = label.equals("slow") ? 0.2 : 1.1;
    return IntStream.range(0, STEPS)
        .mapToObj(step ->
            Float.toString((float) (Math.sin(phase + speed * step) + 0.1 * random.nextGaussian())))
        .toList();
  }
}
