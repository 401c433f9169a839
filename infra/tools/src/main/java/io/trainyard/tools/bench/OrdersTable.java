package io.trainyard.tools.bench;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * Generates the table of the serving bench: ten columns of numbers, two of categories, and a class.
 * For one thread.
 */
final class OrdersTable {
  private static final int NUMBERS = 10;
  private static final List<String> REGIONS = List.of("north", "east", "south", "west");
  private static final List<String> CHANNELS = List.of("shop", "phone", "web");

  private final SplittableRandom random;

  OrdersTable(long seed) {
    this.random = new SplittableRandom(seed);
  }

  /** A row without its class. */
  Map<String, @Nullable Object> row() {
    Map<String, @Nullable Object> row = new LinkedHashMap<>();
    for (int i = 1; i <= NUMBERS; i++) {
      row.put("x" + i, random.nextInt(10_000) / 100.0);
    }
    row.put("region", REGIONS.get(random.nextInt(REGIONS.size())));
    row.put("channel", CHANNELS.get(random.nextInt(CHANNELS.size())));
    return row;
  }

  void write(Path file, int rows) throws IOException {
    try (Writer out = Files.newBufferedWriter(file)) {
      out.write(String.join(",", row().keySet()) + ",returned\n");
      for (int i = 0; i < rows; i++) {
        Map<String, @Nullable Object> row = row();
        for (Object cell : row.values()) {
          out.write(cell + ",");
        }
        out.write(
            row.get("x1") instanceof Double x && x + random.nextInt(40) > 70 ? "yes\n" : "no\n");
      }
    }
  }
}
