package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.trainyard.acceptance.ShellCommand.Result;
import io.trainyard.contract.encoder.Encoder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A bad line costs time but not accuracy; without any line, the verdict says what it costs. */
@Tag("long")
@Tag("release")
class UnreliableHubIT {
  private static final String TOKEN = "hf_OnlyForTheHub";

  @TempDir Path folder;

  @Test
  void onlyAHubThatIsGoneLeadsToTheWeakerModel() throws Exception {
    Path photos = photosFromPhones();
    byte[] weights = RealWeights.download(Encoder.DINOV2_SMALL.files().get(0), folder);
    try (UnreliableHub hub = new UnreliableHub(weights);
        TestCluster cluster =
            TestCluster.embedded(
                Map.of(
                    "HF_ENDPOINT",
                    hub.address(),
                    "HF_TOKEN",
                    TOKEN,
                    RealWeights.FOLDER_VARIABLE,
                    ""))) {
      Result waited = cluster.trainyard("train", photos.toString());

      assertThat(waited.exitCode()).as("%s%s", waited.out(), waited.err()).isZero();
      assertThat(waited.out())
          .containsSubsequence(
              "Encoding 40 items",
              "dinov2-small on photos",
              "the hub is busy; next try in",
              "Expect about")
          .doesNotContain("weaker", "Another run follows", TOKEN);
      assertPatient(hub.requests);
      assertNoLogHasTheToken(cluster.home());

      hub.close();
      assertWeakerModelComesFirst(cluster);
    }
  }

  private Path photosFromPhones() throws IOException {
    Path photos = new DrawnShapes().folder(folder.resolve("photos"), 40);
    for (int i = 0; i < 10; i++) {
      Path png = photos.resolve(i % 2 == 0 ? "disc" : "square").resolve(i + ".png");
      String heic = png.resolveSibling("IMG_" + i + ".HEIC").toString();
      Result encoded =
          ShellCommand.run(
              folder,
              Map.of(),
              List.of("sh", "-c", "heif-enc -o \"$0\" \"$1\"", heic, png.toString()));
      assumeTrue(encoded.exitCode() == 0, "The test needs heif-enc: " + encoded.err());
      Files.delete(png);
    }
    return photos;
  }

  private static void assertPatient(List<UnreliableHub.Request> requests) {
    assertThat(requests)
        .hasSize(4)
        .allMatch(request -> request.authorization().equals("Bearer " + TOKEN));
    assertThat(Duration.ofNanos(requests.get(1).nanos() - requests.get(0).nanos()))
        .isGreaterThanOrEqualTo(Duration.ofSeconds(UnreliableHub.BUSY_SECONDS));
    assertThat(requests.get(3).position())
        .as("%s", requests)
        .isGreaterThan(UnreliableHub.BYTES_BEFORE_THE_BREAK / 2);
  }

  private static void assertNoLogHasTheToken(Path home) throws IOException {
    try (Stream<Path> files =
        Files.find(
            home,
            4,
            (file, facts) ->
                facts.isRegularFile() && file.toString().matches(".*\\.(log|json|properties)"))) {
      List<Path> written = files.toList();
      assertThat(written).anyMatch(file -> file.endsWith("master-1.log"));
      for (Path file : written) {
        assertThat(Files.readString(file, StandardCharsets.ISO_8859_1).contains(TOKEN))
            .as("%s", file)
            .isFalse();
      }
    }
  }

  private void assertWeakerModelComesFirst(TestCluster cluster) throws IOException {
    String table = TinyDataset.TEXTS.content().write(folder).toString();
    Path report = folder.resolve("report.html");

    Result offline = cluster.trainyard("train", table, "--label", "mood", "--epochs", "2");
    cluster.trainyard("report", "last", "-o", report.toString());

    assertThat(offline.exitCode()).as("%s%s", offline.out(), offline.err()).isZero();
    for (String verdict : List.of(offline.out(), Files.readString(report))) {
      assertThat(verdict)
          .containsSubsequence("This is the weaker model", "--encoder minilm", "Expect about");
    }
  }
}
