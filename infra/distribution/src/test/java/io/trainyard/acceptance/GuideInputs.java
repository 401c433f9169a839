package io.trainyard.acceptance;

import io.trainyard.contract.dataset.SoundPreparation;
import io.trainyard.system.sound.PlainWav;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.imageio.ImageIO;

/** Tiny made-up inputs with the names of files, columns and classes that the guides use. */
final class GuideInputs {
  private static final List<String> COLUMNS = List.of("horsepower", "weight", "year", "origin");
  private static final List<String> ORIGINS = List.of("usa", "japan", "europe");
  private static final List<String> KINDS = List.of("ham", "spam");
  private static final List<String> FRUIT = List.of("lemon", "lime", "orange");
  private static final List<String> CELLS = List.of("Platelets", "RBC", "WBC");
  private static final List<String> WORDS = List.of("one", "two", "three");
  private static final List<String> SPEAKERS = List.of("george", "lucas", "theo");
  private static final List<String> MOVES = List.of("badminton", "running", "standing", "walking");

  /** The words of an output whose choice and order depend on the data. */
  static final List<String> NAMES =
      Stream.of(COLUMNS, ORIGINS, KINDS, FRUIT, CELLS, WORDS, SPEAKERS, MOVES)
          .flatMap(List::stream)
          .toList();

  private final Random random = new Random(1);
  private final Path folder;

  GuideInputs(Path folder) {
    this.folder = folder;
  }

  void write(Guide guide) throws IOException {
    switch (guide) {
      case TABLES -> cars();
      case TEXTS -> table("messages.csv", "text,kind", 30, GuideInputs::message);
      case PICTURES -> fruit();
      case OBJECTS -> cells();
      case SOUNDS -> spoken();
      case RECORDINGS -> moves();
      case FORECASTS -> table("airline.csv", "month,passengers", 60, this::month);
    }
  }

  private void cars() throws IOException {
    String columns = String.join(",", COLUMNS);
    table("cars.csv", columns + ",mpg", 100, this::car);
    List<String> rows = List.of("140,3449,70,usa", ",2046,71,usa", "67,1850,80,japan");
    table("new-cars.csv", columns, rows.size(), rows::get);
  }

  private String car(int row) {
    int weight = 1800 + random.nextInt(3000);
    return "%s,%s,%s,%s,%s"
        .formatted(
            row % 12 == 5 ? "" : 50 + random.nextInt(150),
            weight,
            70 + random.nextInt(13),
            ORIGINS.get(row % 3),
            (500 - weight / 13 + random.nextInt(20)) / 10.0);
  }

  private static String message(int row) {
    return (row % 2 == 0
            ? "I will be at the station in %d minutes and then we can have lunch,ham"
            : "You have won a prize of %d pounds and it is free if you call now,spam")
        .formatted(row + 2);
  }

  private String month(int row) {
    long passengers = Math.round(200 + row + 40 * Math.sin(row * Math.PI / 6)) + random.nextInt(9);
    return YearMonth.of(1949, 1).plusMonths(row) + "," + passengers;
  }

  private void fruit() throws IOException {
    List<Color> colours = List.of(Color.YELLOW, Color.GREEN, Color.ORANGE);
    for (int i = 0; i < 24; i++) {
      photo("fruit/%s/%d.jpg".formatted(FRUIT.get(i % 3), i / 3 + 1), colours.get(i % 3), 1);
    }
    photo("new-fruit/a.jpg", Color.YELLOW, 1);
    photo("new-fruit/b.jpg", Color.GREEN, 1);
    // The guide shows the warning for a photo that is unlike the others.
    photo("new-fruit/c.jpg", Color.BLUE, 60);
  }

  private void photo(String name, Color colour, int discs) throws IOException {
    BufferedImage image = new BufferedImage(128, 96, BufferedImage.TYPE_INT_RGB);
    Graphics2D pen = image.createGraphics();
    pen.setColor(colour);
    for (int disc = 0; disc < discs; disc++) {
      int size = discs == 1 ? 40 + random.nextInt(20) : 6;
      pen.fillOval(random.nextInt(128 - size), random.nextInt(96 - size), size, size);
    }
    pen.dispose();
    ImageIO.write(image, "jpg", file(name).toFile());
  }

  private void cells() throws IOException {
    Files.write(file("cells/classes.txt"), CELLS);
    for (int i = 0; i < 21; i++) {
      Files.write(file("cells/labels/" + i + ".txt"), strip("cells/images/" + i + ".jpg", i));
    }
    strip("new-cells/a.jpg", 0);
    strip("new-cells/b.jpg", 1);
  }

  /**
   * Draws a cell of each class, and returns their lines for YOLO. Pictures are scaled to a fixed
   * longer side, so only a narrow one is cheap to encode and to learn.
   */
  private List<String> strip(String name, int firstKind) throws IOException {
    int width = 392;
    int height = 56;
    List<Color> colours = List.of(Color.GREEN, Color.RED, Color.BLUE);
    BufferedImage image = new BufferedImage(width, height, BufferedImage.TYPE_INT_RGB);
    Graphics2D pen = image.createGraphics();
    pen.setColor(Color.LIGHT_GRAY);
    pen.fillRect(0, 0, width, height);
    List<String> boxes = new ArrayList<>();
    int room = width / CELLS.size();
    for (int place = 0; place < CELLS.size(); place++) {
      int kind = (firstKind + place) % CELLS.size();
      int size = random.nextInt(40, 52);
      int x = place * room + random.nextInt(room - size);
      int y = random.nextInt(height - size);
      pen.setColor(colours.get(kind));
      pen.fillOval(x, y, size, size);
      boxes.add(
          "%s %s %s %s %s"
              .formatted(
                  kind,
                  (x + size / 2.0) / width,
                  (y + size / 2.0) / height,
                  (double) size / width,
                  (double) size / height));
    }
    pen.dispose();
    ImageIO.write(image, "jpg", file(name).toFile());
    return boxes;
  }

  private void spoken() throws IOException {
    for (int word = 0; word < WORDS.size(); word++) {
      for (int i = 0; i < 9; i++) {
        clip(
            "spoken/%s/%s/%d.wav".formatted(WORDS.get(word), SPEAKERS.get(i % 3), i / 3 + 1), word);
      }
    }
    clip("new-spoken/a.wav", 2);
    clip("new-spoken/b.wav", 0);
  }

  private void clip(String name, int pitch) throws IOException {
    float[] samples = new float[SoundPreparation.RATE / 2];
    for (int i = 0; i < samples.length; i++) {
      samples[i] = (float) (Math.sin((0.1 + 0.4 * pitch) * i) / 2 + 0.05 * random.nextGaussian());
    }
    Files.write(file(name), PlainWav.of(samples));
  }

  private void moves() throws IOException {
    for (int i = 0; i < 24; i++) {
      recording("moves/%s/%d.csv".formatted(MOVES.get(i % 4), i / 4 + 1), i % 4);
    }
    recording("new-moves/a.csv", 3);
    recording("new-moves/b.csv", 0);
  }

  private void recording(String name, int pace) throws IOException {
    table(
        name,
        "time,acc_x,acc_y,acc_z,gyro_x,gyro_y,gyro_z",
        30,
        step ->
            IntStream.range(0, 6)
                .mapToDouble(channel -> Math.sin(channel + (0.2 + 0.5 * pace) * step))
                .mapToObj(value -> "," + (float) (value + 0.1 * random.nextGaussian()))
                .collect(Collectors.joining("", String.valueOf(step / 10.0), "")));
  }

  private void table(String name, String header, int rows, IntFunction<String> row)
      throws IOException {
    Files.write(
        file(name),
        Stream.concat(Stream.of(header), IntStream.range(0, rows).mapToObj(row)).toList());
  }

  private Path file(String name) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(file.getParent());
    return file;
  }
}
