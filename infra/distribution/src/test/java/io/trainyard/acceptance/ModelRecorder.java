package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.contract.codec.Json;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Random;

/** Trains each {@link ModelToRecord}, and writes an export and what the cluster says about it. */
record ModelRecorder(TestCluster cluster, String version, Path scratch) {
  static final String EXPORT = "export.zip";
  static final String ANSWERS = "answers.jsonl";

  /** Fails if the folder exists, because a recording never changes. */
  void writeTo(Path folder) throws IOException {
    assertThat(folder).doesNotExist();
    // Versions get different data and names, because one cluster imports all recordings.
    Random random = new Random(version.hashCode());
    List<String> export = new ArrayList<>(List.of("export", "--with-datasets"));
    Map<ModelToRecord, String> runs = new EnumMap<>(ModelToRecord.class);
    List<RecordedAnswer> recorded = new ArrayList<>();
    for (ModelToRecord model : ModelToRecord.values()) {
      String run = train(model, random);
      runs.put(model, run);
      recorded.addAll(answers(run, model.contentType(), model.newItems(random)));
    }
    String again = trainOnCorrectedVersion(name(ModelToRecord.TEXTS));
    recorded.addAll(answers(again, "text/csv", ModelToRecord.TEXTS.newItems(random)));
    Path file = Files.createDirectories(folder).resolve(EXPORT);
    export.addAll(runs.values());
    export.addAll(List.of(again, "-o", file.toString()));
    succeed(export);
    askAfterImport(Objects.requireNonNull(runs.get(ModelToRecord.TEXTS)), file, recorded);
    Files.write(folder.resolve(ANSWERS), recorded.stream().map(Json::text).toList());
  }

  /** An export has no held-out answers, so an imported model has other figures at its threshold. */
  private void askAfterImport(String run, Path export, List<RecordedAnswer> recorded) {
    // In the same cluster, the run would get a new id.
    try (TestCluster other = TestCluster.embedded(Map.of("TRAINYARD_PORTS", "any"))) {
      other.succeed("import", export.toString());
      recorded.replaceAll(answer -> answer.path().contains(run) ? answer.again(other) : answer);
    }
  }

  private String name(ModelToRecord model) {
    return model.name().toLowerCase(Locale.ROOT) + "-" + version.replace('.', '-');
  }

  private String trainOnCorrectedVersion(String name) throws IOException {
    String corrections = "line,label,action\n2,,confirm\n3,,leave-out\n4,happy,\n5,angry,\n";
    Path file = Files.writeString(scratch.resolve("corrections.csv"), corrections);
    succeed(List.of("dataset", "change", name, "--corrections", file.toString()));
    List<String> clone = List.of("clone", name, "--dataset", name, "--json");
    return succeed(clone).lastJson().required("runId").asText();
  }

  String train(ModelToRecord model, Random random) throws IOException {
    String name = name(model);
    Path data = model.writeData(Files.createDirectory(scratch.resolve(name)), random);
    List<String> train = new ArrayList<>(List.of("train"));
    train.addAll(model.training());
    train.addAll(List.of(data.toString(), "--dataset", name, "--name", name, "--json"));
    String run = succeed(train).lastJson().required("runId").asText();
    if (model == ModelToRecord.TEXTS) {
      HttpRequest.Builder threshold =
          cluster
              .request("/api/v1/models/" + run + "/threshold")
              .header("Content-Type", "application/json")
              .PUT(HttpRequest.BodyPublishers.ofString("{\"threshold\": 0.3}"));
      assertThat(cluster.send(threshold).statusCode()).isEqualTo(200);
    }
    return run;
  }

  List<RecordedAnswer> answers(String run, String contentType, String newItems) {
    RecordedAnswer view =
        RecordedAnswer.get(cluster, "/api/v1/runs/" + run)
            .only("name", "state", "model", "datasetId", "hyperparameters", "result");
    JsonNode datasetId = view.answer().required("datasetId");
    String dataset = "/api/v1/datasets/" + datasetId.asText();
    String model = "/api/v1/models/" + run;
    return List.of(
        view,
        RecordedAnswer.get(cluster, dataset),
        RecordedAnswer.get(cluster, dataset + "/samples?split=test&item=0&item=4"),
        RecordedAnswer.get(cluster, model),
        RecordedAnswer.get(cluster, model + "/assessment?limit=3"),
        RecordedAnswer.ask(cluster, model + "/predictions", contentType, newItems));
  }

  private ShellCommand.Result succeed(List<String> words) {
    ShellCommand.Result result = cluster.trainyard(words.toArray(String[]::new));
    assertThat(result.exitCode()).as("%s: %s%s", words, result.out(), result.err()).isZero();
    return result;
  }
}
