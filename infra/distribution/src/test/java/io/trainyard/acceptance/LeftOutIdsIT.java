package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class LeftOutIdsIT {
  private final TestCluster cluster = TestCluster.shared();

  @TempDir Path folder;

  @Test
  void idsNamesAndRareCategoriesStayHereUnlessAskedFor() throws IOException {
    cluster.succeed(
        "dataset", "add", customers(0).toString(), "--label", "left", "--name", "visitors");
    cluster.succeed("dataset", "change", "visitors", "--add", customers(3).toString());
    cluster.succeed("train", "--dataset", "visitors", "--epochs", "2", "--name", "visitor-churn");
    JsonNode before = cluster.getJson("/api/v1/datasets/visitors");
    String file = folder.resolve("plain.zip").toString();
    String whole = folder.resolve("whole.zip").toString();
    String onnx = folder.resolve("onnx.zip").toString();

    assertThat(
            cluster
                .succeed(
                    "export",
                    "visitor-churn",
                    "--with-datasets",
                    "--dataset",
                    "visitors@1",
                    "-o",
                    file)
                .err())
        .contains("customer_id, name");
    cluster.succeed("export", "visitor-churn", "--with-datasets", "--with-ids", "-o", whole);

    assertThat(unzipped(file)).doesNotContain("KX-", "Secret");
    assertThat(unzipped(whole)).contains("KX-", "Secret");
    assertThat(cluster.get("/api/v1/runs/visitor-churn/report").body())
        .contains("customer_id, name")
        .doesNotContain("KX-", "Secret");
    assertThat(cluster.get("/api/v1/runs/visitor-churn/report?withIds=true").body())
        .contains("Secret");
    assertThat(cluster.succeed("import", file, "--json").json().path("status").asText())
        .isEqualTo("present");

    cluster.succeed("rm", "visitor-churn");
    cluster.succeed("dataset", "rm", "visitors");
    cluster.succeed("import", file);
    JsonNode after = cluster.getJson("/api/v1/datasets/visitors");
    assertThat(after.at("/version/number").asInt()).isEqualTo(2);
    assertThat(after.path("testItems")).isEqualTo(before.path("testItems"));
    cluster.succeed("model", "export", "visitor-churn", "-o", onnx);
    assertThat(unzipped(onnx)).contains("Bonn", "fewer than three").doesNotContain("Hamlet");
    cluster.succeed("continue", "visitor-churn", "--epochs", "1", "--from", "best");
  }

  /** Writes three rows for each of 60 customers. Ten towns have one row each. */
  private Path customers(int firstVisit) throws IOException {
    Random random = new Random(firstVisit);
    StringBuilder rows = new StringBuilder("customer_id,name,town,spent,left\n");
    for (int row = 60 * firstVisit; row < 60 * firstVisit + 180; row++) {
      String town =
          row < 10 ? "Hamlet" + (char) ('a' + row) : random.nextBoolean() ? "Bonn" : "Ulm";
      rows.append("KX-" + row % 60 + ",Ann" + row + " Secret," + town + "," + random.nextDouble())
          .append(row % 2 == 0 ? ",yes\n" : ",no\n");
    }
    return Files.writeString(folder.resolve("visits" + firstVisit + ".csv"), rows);
  }

  private static String unzipped(String file) throws IOException {
    StringBuilder content = new StringBuilder();
    try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(Path.of(file)))) {
      while (zip.getNextEntry() != null) {
        content.append(new String(zip.readAllBytes(), StandardCharsets.ISO_8859_1));
      }
    }
    return content.toString();
  }
}
