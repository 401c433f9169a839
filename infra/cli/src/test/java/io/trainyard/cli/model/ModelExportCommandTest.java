package io.trainyard.cli.model;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.cli.CommandTestCluster;
import io.trainyard.contract.api.Golden;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.model.ModelList;
import io.trainyard.contract.model.ModelView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ModelExportCommandTest {
  @TempDir Path folder;
  private final CommandTestCluster cluster = new CommandTestCluster();
  private final List<ModelView> models = new CopyOnWriteArrayList<>();

  @BeforeEach
  void model() throws IOException {
    ModelView model = Json.read(Golden.answer(Route.MODEL).orElseThrow(), ModelView.class);
    models.add(model);
    cluster.on(
        "/api/v1/models", exchange -> CommandTestCluster.json(exchange, 200, ModelList.of(models)));
    cluster.on(
        "/api/v1/models/" + model.id() + "/onnx",
        exchange -> {
          exchange.sendResponseHeaders(200, 0);
          try (ZipOutputStream zip = new ZipOutputStream(exchange.getResponseBody())) {
            zip.putNextEntry(new ZipEntry("model.onnx"));
            zip.write(new byte[2000]);
          }
          exchange.close();
        });
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void savesTheModelAsOnnx() {
    Path file = folder.resolve("flowers.onnx");

    assertThat(cluster.run("model", "export", "last", "--format", "onnx", "-o", file.toString()))
        .isZero();

    assertThat(file).hasSize(2000);
    assertThat(cluster.out()).contains("was saved as " + file);
  }

  @Test
  void saysThatTheBareModelOfTextsLacksItsTokenizer() throws IOException {
    ObjectNode model = (ObjectNode) Json.tree(Golden.answer(Route.MODEL).orElseThrow());
    ((ObjectNode) model.get("hyperparameters")).put("encoder", "minilm");
    models.set(0, Json.read(Json.bytes(model), ModelView.class));

    assertThat(cluster.run("model", "export", "last", "-o", folder + "/texts.onnx")).isZero();

    assertThat(cluster.out()).contains("export to a .zip file to get the tokenizer");
  }

  @Test
  void theDefaultFileOfAPretrainedModelKeepsTheNameThatScriptsKnow() throws IOException {
    ObjectNode model = (ObjectNode) Json.tree(Golden.answer(Route.MODEL).orElseThrow());
    ((ObjectNode) model.put("model", "MLP").get("hyperparameters")).put("encoder", "minilm");
    models.set(0, Json.read(Json.bytes(model), ModelView.class));

    assertThat(cluster.run("model", "export", "last", "--json")).isZero();

    Path file = Path.of(Json.tree(cluster.out().getBytes(UTF_8)).required("file").asText());
    Files.delete(file);
    assertThat(file).hasFileName("mlp-%.12s-onnx.zip".formatted(models.get(0).id()));
  }

  @Test
  void replacesAFileOnlyIfToldTo() {
    String file = folder.resolve("flowers.zip").toString();

    assertThat(cluster.run("model", "export", "last", "-o", file, "--json")).isZero();
    assertThat(cluster.run("model", "export", "last", "-o", file)).isEqualTo(2);
    assertThat(cluster.run("model", "export", "last", "-o", file, "--force")).isZero();

    assertThat(cluster.out()).contains("\"format\":\"onnx\"");
    assertThat(cluster.err()).contains("exists; choose another --output or add --force");
  }

  @Test
  void namesTheFormats() {
    assertThat(cluster.run("model", "export", "last", "--format", "pickle")).isEqualTo(2);
    assertThat(cluster.err()).contains("pickle").contains("ONNX");
  }
}
