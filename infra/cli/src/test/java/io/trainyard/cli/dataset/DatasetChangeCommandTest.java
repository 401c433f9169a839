package io.trainyard.cli.dataset;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.cli.CommandTestCluster;
import io.trainyard.contract.api.Golden;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.VersionRequest;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.model.PredictionList;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DatasetChangeCommandTest {

  private final CommandTestCluster cluster = new CommandTestCluster();
  private final List<String> sent = new CopyOnWriteArrayList<>();
  private volatile boolean conflict;
  @TempDir Path folder;

  @BeforeEach
  void serve() throws IOException {
    JsonNode answer = golden(Route.DATASET_VERSION_ADD);
    ObjectNode base = answer.get("dataset").deepCopy();
    base.put("id", "older").putArray("labels").add("true").add("cat");
    cluster.on("/api/v1/datasets/digits", base);
    cluster.on(
        "/api/v1/datasets/older/versions",
        exchange -> {
          if (exchange.getRequestMethod().equals("GET")) {
            CommandTestCluster.json(
                exchange, 200, Map.of("datasets", List.of(answer.get("dataset"))));
          } else if (conflict) {
            CommandTestCluster.refuse(
                exchange, ErrorCode.VERSION_CONFLICT, "There is a newer one.");
          } else {
            sent.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            CommandTestCluster.json(exchange, 201, answer);
          }
        });
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void sendsCorrectionsAndFilesWithTheirLabels() throws IOException {
    String fixes =
        write("fixes.csv", "file;label;action\ncat\\1.jpg;TRUE;\n2.jpg;;\n3.jpg;cat;Leave out\n");
    write("more/cat/4.jpg", "");
    write("more/5.jpg", "");

    assertThat(
            cluster.run(
                "dataset",
                "change",
                "digits",
                "--corrections",
                fixes,
                "--add",
                folder + "/more",
                "--labels",
                write("labels.csv", "file,label\n5.jpg,owl\n"),
                "--rename",
                "a=b"))
        .isZero();

    assertThat(sent.get(0).replace('"', '\''))
        .contains(
            "[{'file':'cat/1.jpg','action':'label','label':'true'},{'file':'3.jpg','action':'leaveOut'}]",
            "'classes':{'a':'b'}",
            "[{'part':0,'label':'owl'},{'part':1,'label':'cat'}]}")
        .containsSubsequence("filename='5.jpg'", "filename='cat/4.jpg'");
    assertThat(cluster.out())
        .contains("digits@2 is stored: 1 corrected, 1 confirmed, 1 left out, 1 added (Checked");
  }

  @Test
  void anEditedTableOfProposalsIsAcceptedBack() throws IOException {
    ObjectNode model = (ObjectNode) golden(Route.MODEL);
    String route = "/api/v1/models/" + model.get("runId").asText();
    cluster.on("/api/v1/models", Map.of("models", List.of(model), "total", 1));
    cluster.on(route + "/inputs", golden(Route.MODEL_INPUTS));
    cluster.on(
        route + "/predictions",
        exchange -> {
          if ("text/csv".equals(exchange.getRequestHeaders().getFirst("Accept"))) {
            exchange
                .getResponseHeaders()
                .set(PredictionList.HEADER, golden(Route.MODEL_PREDICTIONS).toString());
            CommandTestCluster.events(
                exchange, "label,text,prediction,probability\nx,\"a,\nb\",yes,0.9\ny,c,,\n");
          } else {
            CommandTestCluster.json(exchange, 200, golden(Route.MODEL_PREDICTIONS));
          }
        });
    Path table = folder.resolve("proposals.csv");

    assertThat(
            cluster.run(
                "model", "propose", "last", write("rows.csv", "a,b\n"), "-o", table.toString()))
        .isEqualTo(1);
    assertThat(cluster.err()).contains("rows.csv: row 2: The cell");
    assertThat(Files.readString(table))
        .isEqualTo(
            "\uFEFFfile,item,label,doubt,label_2,text\r\nrows.csv,1,yes,0.138,x,\"a,\nb\"\r\n");

    Files.writeString(table, Files.readString(table).replace("yes", "no"));
    assertThat(cluster.run("dataset", "change", "digits", "--labels", table.toString())).isZero();
    assertThat(sent.get(0)).contains("[{\"part\":0,\"item\":\"1\",\"label\":\"no\"}]");
  }

  @Test
  void aConflictSaysHowToGoOn() {
    conflict = true;
    assertThat(cluster.run("dataset", "change", "digits", "--rename", "a=b")).isEqualTo(1);
    assertThat(cluster.err()).contains("There is a newer one.", "for digits@2 with --onto-newest");

    conflict = false;
    assertThat(
            cluster.run(
                "dataset", "change", "digits@2", "--rename", "a=b", "--onto-newest", "--json"))
        .isZero();
    assertThat(sent.get(0)).contains("\"onto\":\"7c1e5b0a");
    assertThat(cluster.out()).startsWith("{\"dataset\":");
  }

  @Test
  void refusesBeforeSendingAnything() throws IOException {
    for (int i = 0; i <= VersionRequest.MAX_FILES; i++) {
      write("many/cat/" + i + ".jpg", "");
    }

    assertRefused("at most 1,000 files", "--add", folder + "/many");
    assertRefused("has no label", "--add", write("loose.jpg", ""));
    assertRefused("nothing to change", "--note", "none");
    assertRefused(
        "belongs to one version", "--corrections", write("a.csv", "split,index,label\ntest,1,cat"));
    assertRefused(
        "has the action \"drop\"", "--corrections", write("b.csv", "line,action\n2,drop"));
    assertRefused("names no item", "--corrections", write("c.csv", "row,label\n2,cat"));
    assertRefused("which does not exist", "--labels", write("d.csv", "file,label\ngone.jpg,cat"));
    assertThat(sent).isEmpty();
  }

  @Test
  void versionsAndShowSayWhatHasChanged() {
    assertThat(cluster.run("dataset", "versions", "older")).isZero();
    assertThat(cluster.run("dataset", "show", "digits")).isZero();

    assertThat(cluster.out())
        .containsSubsequence("digits@2  7c1e5b0a9d3f", "1 added", "version  2: 1 corrected");
  }

  private void assertRefused(String sentence, String option, String value) {
    assertThat(cluster.run("dataset", "change", "digits", option, value)).isEqualTo(2);
    assertThat(cluster.err()).contains(sentence);
  }

  private String write(String name, String text) throws IOException {
    Files.createDirectories(folder.resolve(name).getParent());
    return Files.writeString(folder.resolve(name), text).toString();
  }

  private static JsonNode golden(Route route) throws IOException {
    return Json.tree(Golden.answer(route).orElseThrow());
  }
}
