package io.trainyard.cli.dataset;

import io.trainyard.cli.CommandTestCluster;
import io.trainyard.contract.api.Golden;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.ColumnPreview;
import io.trainyard.contract.dataset.StagedUpload;
import io.trainyard.contract.dataset.StoreAnswer;
import io.trainyard.contract.dataset.UploadPreview;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A master that answers uploads, and a table to upload. */
abstract class DatasetAddFixture {
  private static final StoreAnswer STORED =
      new StoreAnswer(
          "stored", "d1", "iris", "upload", false, 149, 3, 1490, 1402, 1, 0.3, null, null);

  @TempDir Path folder;
  final CommandTestCluster cluster = new CommandTestCluster();
  final List<String> bodies = new ArrayList<>();
  Path table = Path.of("none");

  @BeforeEach
  void write() throws IOException {
    table = Files.writeString(folder.resolve("iris.csv"), "1,a\n2,b\n");
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  void answers(StagedUpload staged) {
    cluster.on(
        "/api/v1/uploads",
        exchange -> {
          byte[] body = exchange.getRequestBody().readAllBytes();
          bodies.add(new String(body, StandardCharsets.ISO_8859_1));
          CommandTestCluster.json(exchange, 201, staged);
        });
    cluster.on(
        "/api/v1/uploads/" + staged.id() + "/publish",
        exchange -> {
          byte[] body = exchange.getRequestBody().readAllBytes();
          bodies.add(new String(body, StandardCharsets.UTF_8));
          CommandTestCluster.json(exchange, 201, STORED);
        });
  }

  static StagedUpload faulty() throws IOException {
    return Json.read(Golden.answer(Route.UPLOAD_STAGE).orElseThrow(), StagedUpload.class);
  }

  static StagedUpload good() throws IOException {
    return with(faulty().preview().tableColumns());
  }

  static StagedUpload with(List<ColumnPreview> columns) throws IOException {
    StagedUpload staged = faulty();
    UploadPreview p = staged.preview();
    UploadPreview without =
        new UploadPreview(
            p.kind(),
            p.itemShape(),
            p.columns(),
            p.items(),
            p.testItems(),
            p.balance(),
            0,
            List.of(),
            p.warnings(),
            p.samples(),
            columns,
            null,
            List.of(),
            null,
            null,
            null,
            null,
            null);
    return new StagedUpload(
        "staged", staged.id(), staged.name(), staged.stagedAt(), staged.expiresAt(), without, null);
  }
}
