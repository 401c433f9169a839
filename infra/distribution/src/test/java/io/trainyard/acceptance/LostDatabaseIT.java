package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.system.file.PatientFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
@Tag("release")
class LostDatabaseIT {
  @Test
  void aHomeWhoseDatabaseWasDestroyedPredictsAgain(@TempDir Path folder) throws IOException {
    String rows =
        IntStream.range(0, 80)
            .mapToObj(i -> i % 13 + "," + i % 7 + "," + (i % 13 > 6 ? "late" : "early"))
            .collect(Collectors.joining("\n", "weight,zone,arrival\n", "\n"));
    String table = Files.writeString(folder.resolve("parcels.csv"), rows).toString();
    try (TestCluster home = TestCluster.embedded(Map.of())) {
      Path store = home.dataFolder().resolve("data/store");
      Path database = store.resolve("trainyard.db");
      home.succeed("train", "mlp", table, "--label", "arrival", "--epochs", "1", "--name", "first");
      Path before = predict(home, "first", table, folder.resolve("before.csv"));
      home.succeed("down");
      Files.write(database, Arrays.copyOf(Files.readAllBytes(database), 70_000));

      assertThat(home.trainyard("start").err())
          .hasLineCount(1)
          .contains(database + " is damaged", "trainyard recover");
      assertThat(home.trainyard("doctor").out())
          .contains("is damaged")
          .doesNotContain("Ready to train");
      assertThat(home.succeed("recover").out()).contains("The copy of");
      assertThat(predict(home, "first", table, folder.resolve("copy.csv")))
          .hasSameTextualContentAs(before);

      home.succeed("down");
      Files.delete(database);
      PatientFiles.deleteTree(store.resolve("copies"));

      assertThat(home.succeed("recover").out()).contains("no usable copy", "Recovered the dataset");
      assertThat(predict(home, "last", table, folder.resolve("files.csv")))
          .hasSameTextualContentAs(before);
    }
  }

  private static Path predict(TestCluster home, String model, String table, Path answers) {
    home.succeed("predict", model, table, "-o", answers.toString());
    return answers;
  }
}
