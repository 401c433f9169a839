package io.trainyard.cli.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.cli.CommandTestCluster;
import io.trainyard.contract.api.Golden;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.model.ModelList;
import io.trainyard.contract.model.ModelView;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.transfer.ExportIndex;
import io.trainyard.contract.transfer.ImportAnswer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TransferCommandsTest {
  @TempDir Path folder;
  private final CommandTestCluster cluster = new CommandTestCluster();
  private final List<String> asked = new ArrayList<>();

  @AfterEach
  void stop() {
    cluster.close();
  }

  private static byte[] zip(String entry) throws IOException {
    ExportIndex index =
        new ExportIndex(
            1, "1", "there", Instant.EPOCH, List.of("r-1"), List.of("d"), List.of(), List.of());
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
      zip.putNextEntry(new ZipEntry(entry));
      zip.write(Json.bytes(index));
    }
    return bytes.toByteArray();
  }

  private void exports(byte[] file) {
    cluster.on(
        "/api/v1/export",
        exchange -> {
          asked.add(exchange.getRequestURI().getQuery());
          exchange.sendResponseHeaders(200, file.length);
          exchange.getResponseBody().write(file);
          exchange.close();
        });
  }

  @Test
  void exportsToANewFileOnly() throws IOException {
    exports(zip(ExportIndex.NAME));
    cluster.on("/api/v1/models", ModelList.of(List.of()));
    Path file = folder.resolve("out.zip");
    String[] words = {
      "export",
      "--model",
      "production",
      "--dataset",
      "mnist",
      "--with-datasets",
      "-o",
      file.toString()
    };

    assertThat(cluster.run(words)).as(cluster.err()).isZero();
    assertThat(cluster.run(words)).as("the file exists").isEqualTo(2);
    assertThat(cluster.run("export")).isEqualTo(2);

    assertThat(asked).containsExactly("model=production&dataset=mnist&withDatasets=true");
    assertThat(cluster.out()).startsWith("Exported 1 run and 1 dataset to " + file);
    assertThat(cluster.err())
        .contains("exists; choose another --output", "Give runs, --model or --dataset");
  }

  @Test
  void exportsTheNewestModel() throws IOException {
    exports(zip(ExportIndex.NAME));
    cluster.on("/api/v1/models", ModelList.of(List.of(model("9f86d081"), model("60303ae2"))));

    assertThat(cluster.run("export", "--model", "last", "-o", folder.resolve("out.zip").toString()))
        .as(cluster.err())
        .isZero();

    assertThat(asked).containsExactly("model=9f86d081");
  }

  private static ModelView model(String id) {
    return new ModelView(
        id,
        "r-1",
        null,
        ModelType.CNN,
        "d1",
        "mnist",
        Hyperparameters.defaultsOf(ModelType.CNN),
        2,
        0.98,
        225_034,
        5,
        CommandTestCluster.NOW,
        List.of(),
        null,
        null,
        null,
        null);
  }

  @Test
  void deletesAnIncompleteExport() throws IOException {
    exports(zip("other"));

    assertThat(cluster.run("export", "--dataset", "d", "-o", folder.resolve("x").toString()))
        .isEqualTo(1);

    assertThat(folder).isEmptyDirectory();
    assertThat(cluster.err()).contains("the export is incomplete");
  }

  @Test
  void listsImportedRunsAndDatasets() throws IOException {
    ImportAnswer answer = Json.read(Golden.answer(Route.IMPORT).orElseThrow(), ImportAnswer.class);
    cluster.on(
        "/api/v1/import",
        exchange -> {
          asked.add(
              new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.ISO_8859_1));
          CommandTestCluster.json(exchange, 200, answer);
        });
    Path file = Files.writeString(folder.resolve("a.zip"), "the bytes");

    assertThat(cluster.run("import", file.toString())).as(cluster.err()).isZero();
    assertThat(cluster.run("import", folder.resolve("none.zip").toString())).isEqualTo(2);

    assertThat(asked).hasSize(1).allMatch(body -> body.contains("the bytes"));
    assertThat(cluster.lines())
        .containsExactly(
            "Dataset mnist was there already.",
            "Run 7f3c2a91d4b04c5e (baseline) was imported; another model keeps the label"
                + " production.");
  }

  @Test
  void printsWhyTheMasterRejectsTheFile() throws IOException {
    cluster.refusing("/api/v1/import", ErrorCode.INVALID_EXPORT, "The file is a damaged zip.");
    Path file = Files.writeString(folder.resolve("a.zip"), "x");

    assertThat(cluster.run("import", file.toString())).isEqualTo(1);

    assertThat(cluster.err()).isEqualTo("The file is a damaged zip.\n");
  }
}
