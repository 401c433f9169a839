package io.trainyard.acceptance;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.SoundPreparation;
import io.trainyard.system.sound.PlainWav;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;

/**
 * Invented data, and the small model that a release trains on it for {@link RecordedModelsIT}. Some
 * labels are wrong, so that models have mistakes, and the last new item is unlike the others.
 */
enum ModelToRecord {
  CLASSES("mlp --label plan --group customer --recipe tabular --folds 3 --units 8 --epochs 30"),
  NUMBER("mlp --label price --predict number --recipe tabular --folds 2 --units 8 --epochs 30"),
  TEXTS("mlp --label mood --encoder none --folds 2 --units 4 --epochs 10"),
  RECORDINGS("mlp --label label --folds 2 --units 2 --epochs 10"),
  PICTURES("cnn --filters 4 --units 8 --epochs 10"),
  TREES("--label price --predict number --folds 2 --units 8 --epochs 10"),
  TAGS("mlp --label tags --predict tags --folds 2 --units 8 --epochs 30"),
  FORECAST("mlp --label sales --horizon 7 --encoder none --units 8 --epochs 5"),
  SOUNDS("mlp --encoder none --folds 2 --units 4 --epochs 10"),
  RECEIPTS(
      "mlp --label sales --horizon 7 --every day --holidays DE --encoder none --units 8 --epochs 5"),
  VECTORS("mlp --label tags --predict tags --folds 2 --units 8 --epochs 30"),
  RARE("mlp --label fraud --folds 2 --units 8 --epochs 30"),
  CLAIMS("--label cost --predict number --answer expected --folds 2 --units 8 --epochs 10"),
  EXACT("mlp --encoder none --gradient exact --units 8 --epochs 10"),
  FAIRS(
      "mlp --label sales --horizon 7 --holidays DE,2024-02-10=Fair,2024-05-04=Fair"
          + " --keep-far-times --encoder none --units 8 --epochs 5"),
  /** Its network has no hidden dense layer, so 0.6.0 ignored the dropout. */
  LAYERS(
      "cnn --layers conv=4,batchnorm,relu,residual(conv=4,relu),globalavgpool --optimizer muon"
          + " --schedule linear --label-smoothing 0.1 --clip-norm 1 --dropout 0.3 --epochs 10"),
  MIRRORED("cnn --filters 4 --units 8 --optimizer muon --adamw-factor 2 --mirror --epochs 10");

  private static final List<String> TOWNS = List.of("Köln", "Lyon", "Porto", "");
  private static final List<String> THINGS = List.of("film", "café", "hotel", "book", "trip");
  private static final List<String> WORDS =
      List.of("wonderful", "awful", "a great joy", "a waste of time", "superb", "dreadful");

  private final String options;

  ModelToRecord(String options) {
    this.options = options;
  }

  /** The model type and the options of {@code trainyard train}. */
  List<String> training() {
    return List.of((options + " --batch-size 16 --learning-rate 0.02 --workers 1").split(" ", -1));
  }

  /** Writes into an empty folder, and returns the path for {@code trainyard train}. */
  Path writeData(Path folder, Random random) throws IOException {
    return switch (this) {
      case PICTURES, EXACT, LAYERS, MIRRORED -> writePictures(folder, random);
      case SOUNDS -> writeClips(folder, random);
      default -> Files.writeString(folder.resolve("data.csv"), table(120, random));
    };
  }

  String contentType() {
    return List.of(PICTURES, EXACT, LAYERS, MIRRORED, SOUNDS).contains(this)
        ? "application/json"
        : "text/csv";
  }

  /** The body of a request for predictions. */
  String newItems(Random random) throws IOException {
    return switch (this) {
      case CLASSES -> table(8, random) + "K999,Atlantis,1950-01-01,90000,maybe,basic\n";
      case NUMBER, TREES -> table(8, random) + "Atlantis,90000,1\n";
      case TAGS -> table(8, random) + "9000,1,big\n";
      case VECTORS -> table(8, random) + "9000,1,[1 0 0]\n";
      case RARE -> table(2, random) + "9000,1,no\n";
      case CLAIMS -> table(2, random) + "9000,1,0\n";
      case FORECAST, RECEIPTS, FAIRS -> table(130, random);
      case SOUNDS -> Json.text(Map.of("items", List.of(clip(0.3, random), clip(2.9, random))));
      case TEXTS -> table(8, random) + "Zwölf Boxkämpfer jagen Viktor quer über den Deich,happy\n";
      case RECORDINGS -> table(4, random) + lines(32, t -> "99," + t + ",500,-" + t + "00,slow");
      case PICTURES, EXACT, LAYERS, MIRRORED -> {
        List<byte[]> pictures =
            List.of(picture(0, 12, random), picture(1, 30, random), picture(2, 12, random));
        yield Json.text(Map.of("pictures", pictures));
      }
    };
  }

  private String table(int items, Random random) {
    return switch (this) {
      case CLASSES ->
          "customer,town,since,visits,member,plan\n" + lines(items, i -> customer(i, random));
      case TAGS -> "size,age,tags\n" + lines(items, i -> tagged(random));
      case FORECAST, FAIRS -> "date,store,sales\n" + lines(2 * items, i -> day(i, random));
      case RECEIPTS -> "time,store,sales\n" + lines(6 * items, i -> receipt(i, random));
      case VECTORS -> "size,age,tags\n" + lines(items, i -> vector(random));
      case RARE -> "amount,age,fraud\n" + lines(4 * items, i -> payment(random));
      case CLAIMS -> "power,age,cost\n" + lines(4 * items, i -> claim(random));
      case NUMBER, TREES -> "town,area,price\n" + lines(items, i -> house(random));
      case TEXTS -> "review,mood\n" + lines(items, i -> review(i, random));
      case RECORDINGS -> "id,time,x,y,label\n" + lines(items / 2 * 32, i -> step(i, random));
      case PICTURES, EXACT, LAYERS, MIRRORED, SOUNDS ->
          throw new IllegalStateException(this + " are no table");
    };
  }

  private static String lines(int count, IntFunction<String> line) {
    return IntStream.range(0, count).mapToObj(line).collect(Collectors.joining("\n", "", "\n"));
  }

  private static String customer(int row, Random random) {
    int visits = random.nextInt(90);
    return String.join(
        ",",
        "K" + (100 + row / 3),
        TOWNS.get(random.nextInt(4)),
        LocalDate.of(2020, 1, 1).plusDays(random.nextInt(1500)).toString(),
        row % 7 == 3 ? "" : String.valueOf(visits),
        random.nextBoolean() ? "yes" : "no",
        List.of("basic", "plus", "pro").get(visits / 30));
  }

  private static String house(Random random) {
    int town = random.nextInt(4);
    int area = 30 + random.nextInt(170);
    return TOWNS.get(town) + "," + area + "," + (area * (2000 + 300 * town) + random.nextInt(9000));
  }

  private static String tagged(Random random) {
    int size = random.nextInt(100);
    int age = random.nextInt(100);
    return size + "," + age + "," + (size > 50 ? "big" : "small") + (age > 40 ? "|old" : "");
  }

  private static String day(int row, Random random) {
    int day = row / 2;
    int sales = 50 * (1 + row % 2) + 10 * (day % 7) + random.nextInt(9);
    return LocalDate.of(2024, 1, 1).plusDays(day) + "," + TOWNS.get(row % 2) + "," + sales;
  }

  /** Three a day in each of two stores, which are closed on Sundays. */
  private static String receipt(int row, Random random) {
    int openDay = row / 6;
    LocalDate date = LocalDate.of(2023, 12, 4).plusDays(openDay + openDay / 6);
    int sales = 10 + 5 * (openDay % 6) + random.nextInt(9);
    String time = (10 + row % 6) + ":" + (10 + random.nextInt(50));
    return date + " " + time + "," + TOWNS.get(row % 2) + "," + sales;
  }

  private static String vector(Random random) {
    int size = random.nextInt(100);
    int age = random.nextInt(100);
    return "%s,%s,[%s %s %s]".formatted(size, age, size / 50, 1 - size / 50, age / 50);
  }

  private static String payment(Random random) {
    int amount = random.nextInt(1000);
    boolean fraud = amount > 700 && random.nextInt(3) == 0;
    return amount + "," + random.nextInt(100) + "," + (fraud ? "yes" : "no");
  }

  /** Most policies cost nothing, and a few cost much. */
  private static String claim(Random random) {
    int power = 40 + random.nextInt(200);
    boolean damaged = random.nextInt(500) < power;
    long cost = damaged ? Math.round(10 * power * Math.exp(random.nextGaussian())) : 0;
    return power + "," + (18 + random.nextInt(60)) + "," + cost;
  }

  private static Path writeClips(Path folder, Random random) throws IOException {
    for (int i = 0; i < 30; i++) {
      Path pitch = Files.createDirectories(folder.resolve(i % 2 == 0 ? "low" : "high"));
      Files.write(pitch.resolve(i + ".wav"), PlainWav.of(clip(0.3 + i % 2, random)));
    }
    return folder;
  }

  /** A tenth of a second. */
  private static float[] clip(double radiansPerSample, Random random) {
    float[] samples = new float[SoundPreparation.RATE / 10];
    for (int i = 0; i < samples.length; i++) {
      samples[i] = (float) (Math.sin(radiansPerSample * i) / 2 + 0.05 * random.nextGaussian());
    }
    return samples;
  }

  private static String review(int row, Random random) {
    int word = random.nextInt(WORDS.size());
    return "On day %s I thought that the %s was %s,%s"
        .formatted(
            row,
            THINGS.get(random.nextInt(THINGS.size())),
            WORDS.get(word),
            (word % 2 == 0) != (row % 20 == 19) ? "happy" : "angry");
  }

  private static String step(int row, Random random) {
    int recording = row / 32;
    double angle = recording + row % 32 * (recording % 2 == 0 ? 0.2 : 1.1);
    return String.format(
        Locale.ROOT,
        "%d,%d,%.2f,%.2f,%s",
        recording,
        row % 32,
        Math.sin(angle) + 0.2 * random.nextGaussian(),
        5 + Math.cos(angle) + 0.2 * random.nextGaussian(),
        (recording % 2 == 0) != (recording % 20 == 19) ? "slow" : "fast");
  }

  private static Path writePictures(Path folder, Random random) throws IOException {
    for (int i = 0; i < 60; i++) {
      Path colour = folder.resolve((i % 2 == 0) != (i % 20 == 19) ? "blue" : "green");
      Files.write(Files.createDirectories(colour).resolve(i + ".png"), picture(i % 2, 12, random));
    }
    return folder;
  }

  /** Noise in which blue (0), green (1) or red (2) is strongest. */
  private static byte[] picture(int channel, int side, Random random) throws IOException {
    BufferedImage picture = new BufferedImage(side, side, BufferedImage.TYPE_INT_RGB);
    for (int pixel = 0; pixel < side * side; pixel++) {
      picture.setRGB(
          pixel % side, pixel / side, (random.nextInt() & 0x606060) | (0x80 << (8 * channel)));
    }
    ByteArrayOutputStream png = new ByteArrayOutputStream();
    ImageIO.write(picture, "png", png);
    return png.toByteArray();
  }
}
