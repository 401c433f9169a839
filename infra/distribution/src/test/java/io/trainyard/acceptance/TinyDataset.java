package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.awt.Graphics2D;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import javax.imageio.ImageIO;

/**
 * A dataset that a network learns in a moment.
 *
 * @param options of {@code trainyard dataset add}
 */
record TinyDataset(String name, Content content, List<String> options) {
  /** 300 rows: lemons are yellow and light, apples are red and heavy. */
  static final TinyDataset TABLE =
      new TinyDataset("tiny-table", TinyDataset::writeTable, List.of("--label", "fruit"));

  /** 120 pictures of 16 x 16 pixels, each with a flat or an upright bar. */
  static final TinyDataset PICTURES =
      new TinyDataset("tiny-pictures", TinyDataset::writePictures, List.of());

  /** 60 sentences: praise and complaints. */
  static final TinyDataset TEXTS =
      new TinyDataset("tiny-texts", TinyDataset::writeTexts, List.of("--label", "mood"));

  static final TinyDataset PRICES =
      new TinyDataset("tiny-prices", TinyDataset::writePrices, List.of("--label", "price"));

  static final TinyDataset TAGS =
      new TinyDataset(
          "tiny-tags", TinyDataset::writeTags, List.of("--label", "tags", "--predict", "tags"));

  /** The same pictures, and a table with the length of each bar. */
  static final TinyDataset LENGTHS =
      new TinyDataset(
          "tiny-lengths",
          TinyDataset::writeLengths,
          List.of("--label", "length", "--predict", "number"));

  static final TinyDataset RECORDINGS =
      new TinyDataset("tiny-recordings", folder -> RecordingFiles.TS.write(folder, 4), List.of());

  /** 120 days of sales with a weekly pattern. */
  static final TinyDataset SALES =
      new TinyDataset("tiny-sales", TinyDataset::writeSales, List.of());

  static final TinyDataset CLIPS = new TinyDataset("tiny-clips", SoundIT::writeClips, List.of());

  static final TinyDataset BOXES =
      new TinyDataset(
          "tiny-boxes", folder -> DrawnCells.writeYolo(folder, 40), List.of("--resize", "84x112"));

  interface Content {
    /** Writes into an empty folder, and returns the path for {@code trainyard dataset add}. */
    Path write(Path folder) throws IOException;
  }

  /** Stores the dataset, unless the cluster has it, and returns its name. */
  String storeIn(TestCluster cluster, Path folder) throws IOException {
    if (cluster.get("/api/v1/datasets/" + name).statusCode() != 200) {
      Path files = content.write(Files.createDirectory(folder.resolve(name)));
      List<String> add =
          new ArrayList<>(List.of("dataset", "add", files.toString(), "--name", name));
      add.addAll(options);
      ShellCommand.Result added = cluster.trainyard(add.toArray(String[]::new));
      assertThat(added.exitCode()).as("%s%s", added.out(), added.err()).isZero();
    }
    return name;
  }

  private static Path writeTable(Path folder) throws IOException {
    Random random = new Random(3);
    StringBuilder table = new StringBuilder("colour,weight,fruit\n");
    for (int i = 0; i < 150; i++) {
      table.append("yellow,").append(60 + random.nextInt(4000) / 100.0).append(",lemon\n");
      table.append("red,").append(140 + random.nextInt(4000) / 100.0).append(",apple\n");
    }
    return Files.writeString(folder.resolve("fruits.csv"), table);
  }

  private static Path writePrices(Path folder) throws IOException {
    Random random = new Random(3);
    StringBuilder table = new StringBuilder("area,price\n");
    random
        .ints(300, 30, 200)
        .forEach(area -> table.append(area + "," + (2000 * area + random.nextInt(9000)) + "\n"));
    return Files.writeString(folder.resolve("prices.csv"), table);
  }

  private static Path writeSales(Path folder) throws IOException {
    StringBuilder table = new StringBuilder("date,sales\n");
    for (int day = 0; day < 120; day++) {
      table.append(LocalDate.ofEpochDay(20_000L + day) + "," + (day + 20 * (day % 7)) + "\n");
    }
    return Files.writeString(folder.resolve("sales.csv"), table);
  }

  private static Path writeTexts(Path folder) throws IOException {
    List<String> things = List.of("film", "book", "hotel", "dinner", "concert", "journey");
    List<String> good = List.of("wonderful", "excellent", "a great joy", "delightful", "superb");
    List<String> bad = List.of("terrible", "awful", "a waste of time", "dreadful", "miserable");
    StringBuilder table = new StringBuilder("review,mood\n");
    for (String thing : things) {
      good.forEach(
          word -> table.append("I think that the %s was %s,happy\n".formatted(thing, word)));
      bad.forEach(
          word -> table.append("I think that the %s was %s,angry\n".formatted(thing, word)));
    }
    return Files.writeString(folder.resolve("reviews.csv"), table);
  }

  private static Path writeLengths(Path folder) throws IOException {
    StringBuilder table = new StringBuilder("file,length\n");
    for (int i = 0; i < 60; i++) {
      table.append("flat/%1$d.png,%2$d\nupright/%1$d.png,%2$d\n".formatted(i, 9 + i / 10));
    }
    Files.writeString(folder.resolve("labels.csv"), table);
    return writePictures(folder);
  }

  private static Path writePictures(Path folder) throws IOException {
    Path flat = Files.createDirectory(folder.resolve("flat"));
    Path upright = Files.createDirectory(folder.resolve("upright"));
    for (int i = 0; i < 60; i++) {
      int position = 2 + i % 10;
      int length = 9 + i / 10;
      writeBar(flat.resolve(i + ".png"), 1, position, length, 3);
      writeBar(upright.resolve(i + ".png"), position, 1, 3, length);
    }
    return folder;
  }

  /** Writes a picture of a white bar on black. */
  static Path writeBar(Path file, int x, int y, int width, int height) throws IOException {
    BufferedImage image = new BufferedImage(16, 16, BufferedImage.TYPE_BYTE_GRAY);
    Graphics2D pen = image.createGraphics();
    pen.fillRect(x, y, width, height);
    pen.dispose();
    ImageIO.write(image, "png", file.toFile());
    return file;
  }

  /** Some rows have no tag. */
  private static Path writeTags(Path folder) throws IOException {
    StringBuilder table = new StringBuilder("size,age,tags\n");
    for (int row = 0; row < 200; row++) {
      int size = row * 37 % 101;
      int age = row * 53 % 89;
      String tags = (size > 50 ? "big|" : "") + (age > 40 ? "old|" : "");
      table.append(size + "," + age + "," + tags.replaceAll("\\|$", "") + "\n");
    }
    return Files.writeString(folder.resolve("tags.csv"), table);
  }
}
