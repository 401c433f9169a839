package io.trainyard.desktop.shared.dataset;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Random;

/** A made-up table of house prices, for a first training without data of one's own. */
final class ExampleTable {
  private static final int ROWS = 600;
  private static final List<String> DISTRICTS =
      List.of("Old Town", "Riverside", "Hills", "Outskirts");
  private static final double[] PRICE_PER_SQUARE_METRE = {4800, 4100, 3500, 2600};

  private ExampleTable() {}

  /** Writes the table into a temporary folder, which is deleted when the program ends. Blocking. */
  static Path write() throws IOException {
    Path folder = Files.createTempDirectory("trainyard-example");
    Path file = folder.resolve("example-houses.csv");
    folder.toFile().deleteOnExit();
    file.toFile().deleteOnExit();
    return Files.writeString(file, text());
  }

  /** Returns the same text each time, so that taking the example twice gives one dataset. */
  static String text() {
    Random random = new Random(1);
    StringBuilder table = new StringBuilder("district,area,rooms,built,garden,price\n");
    for (int i = 0; i < ROWS; i++) {
      table.append(row(random));
    }
    return table.toString();
  }

  private static String row(Random random) {
    int district = random.nextInt(DISTRICTS.size());
    int area = 45 + random.nextInt(90) + random.nextInt(70);
    int rooms = Math.max(1, area / 30 + random.nextInt(3) - 1);
    int built = 1930 + random.nextInt(95);
    boolean garden = random.nextInt(5) <= district;
    double worth =
        area * PRICE_PER_SQUARE_METRE[district] * (1 + (built - 1980) / 250.0)
            + (garden ? 35_000 : 0);
    long price = 1000 * Math.round(worth * (1 + 0.06 * random.nextGaussian()) / 1000);
    return String.format(
        Locale.ROOT,
        "%s,%d,%d,%d,%s,%d\n",
        DISTRICTS.get(district),
        area,
        rooms,
        built,
        garden ? "yes" : "no",
        price);
  }
}
