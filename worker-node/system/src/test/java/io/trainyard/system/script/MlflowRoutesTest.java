package io.trainyard.system.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.trainyard.contract.run.RunState;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MlflowRoutesTest extends RelayFixture {
  @Test
  void scriptsThatUseMlflowAtTheSameTimeKeepTheirOwnModels() throws Exception {
    String run = "{'run_name':'%s','tags':[{'key':'mlflow.trainyard.process','value':'%<s'}]}";
    post(MLFLOW + "runs/create", run.formatted("a"));
    post(MLFLOW + "runs/create", run.formatted("b"));
    report(claim("model", "a", ""), 1);
    report(claim("model", "b", ""), 2);
    finish(DONE);

    assertThat(Stream.of(1, 2).map(master::training))
        .extracting(it -> it.labels.name(), RecordingSink::points)
        .containsExactly(tuple("a", List.of("1=1.0")), tuple("b", List.of("2=1.0")));
  }

  @Test
  void metricsWithoutStepsAreCounted() throws Exception {
    log("a", 0, 1);
    log("a", 0, "'NaN'");

    assertThat(points()).containsExactly("0=1.0", "1=NaN");
  }

  @Test
  void nestedMlflowRunsAreRunsOfTheirOwn() throws Exception {
    for (String name : List.of("parent", "fold-0", "fold-1")) {
      String id =
          post(MLFLOW + "runs/create", "{'run_name':'%s'}".formatted(name))
              .at("/run/info/run_id")
              .asText();
      log(id, 1, 1);
      send("PUT", relay.url() + ARTIFACTS + "/" + id + "/a.txt", name);
      update(id, name.equals("fold-0") ? "FAILED" : "FINISHED");
    }
    finish(DONE);

    assertThat(List.of(master, master.training(2), master.training(3)))
        .extracting(
            it -> it.labels.name(),
            it -> it.files.get("a.txt"),
            it -> it.points().size(),
            it -> it.end.join().state())
        .containsExactly(
            tuple("parent", "parent", 1, RunState.SUCCEEDED),
            tuple("fold-0", "fold-0", 1, RunState.FAILED),
            tuple("fold-1", "fold-1", 1, RunState.SUCCEEDED));
  }

  @Test
  void underTorchrunNeitherALateRankNorASharedRunDoublesPoints() throws Exception {
    relay.close();
    relay =
        new ScriptRelay(
            "secret", group, new ExitReason(), List.of("/venv/bin/torchrun", "train.py"));
    update("shared", "RUNNING");
    log("shared", 1, 1);
    log("shared", 1, 2);
    update("shared", "FINISHED");
    log("late", 1, 3);

    assertThat(points()).containsExactly("1=1.0");
  }

  @Test
  void parametersBecomeSettingsAndTagsStayTagsIfTheyFit() throws Exception {
    String tags = "[{'key':'mlflow.user','value':'ada'},{'key':'a','value':'1'}]";
    String id =
        post(MLFLOW + "runs/create", "{'run_name':'mine','tags':" + tags + "}")
            .at("/run/info/run_id")
            .asText();
    post(
        MLFLOW + "runs/log-batch",
        "{'run_id':'%s','params':[{'key':'lr','value':'0.1'}],'tags':[{'key':'a','value':'2'},{'key':'b','value':'%s'}]}"
            .formatted(id, "x".repeat(50)));
    finish(DONE);

    assertThat(master.config()).isEqualTo(Map.of("lr", "0.1", "tags.b", "x".repeat(50)));
    assertThat(master.labels).isEqualTo(new RunLabels("mine", List.of("a=2"), null));
  }

  @Test
  void aWaitingFileIsReplacedByANewerOne() throws Exception {
    for (String name : List.of("first", "best+1.pt", "best%2B1.pt")) {
      send("PUT", relay.url() + ARTIFACTS + "/run/" + name, name);
    }
    spool.remove(spool.nextFile().orElseThrow());

    Spool.KeptFile file = spool.nextFile().orElseThrow();
    assertThat(file.name()).isEqualTo("best+1.pt");
    assertThat(Path.of(file.path())).hasContent("best%2B1.pt");
  }

  @Test
  void whatMlflowCannotRecordGivesANoticeAndSparesTheRest() throws Exception {
    post(
        MLFLOW + "runs/log-batch",
        "{'run_id':'a','metrics':[7,{'key':'b','value':'x'},{'key':'loss','value':1}]}");
    post(MLFLOW + "model-versions/create", "{'name':'best'}");

    assertThat(send("PUT", relay.url() + ARTIFACTS + "/a/12:00.txt", "").statusCode())
        .isEqualTo(200);
    assertThat(points()).containsExactly("0=1.0");
    assertThat(master.notices).hasSize(4);
  }

  @Test
  void aValueThatMlflowLinksToAModelCountsOnce() throws Exception {
    String metric = "{'run_id':'a','key':'loss','value':1,'timestamp':5%s}";
    post(MLFLOW + "runs/log-metric", metric.formatted(""));
    post(MLFLOW + "runs/log-metric", metric.formatted(",'model_id':'m-1'"));

    assertThat(points()).containsExactly("0=1.0");
  }

  @Test
  void eachLoggedModelIsAFolderOfItsRunAndCanBeReadBack() throws Exception {
    log("a", 1, 1);
    for (String weights : List.of("early", "late")) {
      String folder =
          post(MLFLOW + "logged-models", "{'name':'net','source_run_id':'a'}")
              .at("/model/info/artifact_uri")
              .asText()
              .replace("mlflow-artifacts:", relay.url() + ARTIFACTS);
      send("PUT", folder + "/data/w.pt", weights);
    }

    assertThat(send("GET", relay.url() + ARTIFACTS + "?path=a/net", "").body())
        .contains("\"path\":\"data\"", "\"is_dir\":true");
    assertThat(send("GET", relay.url() + ARTIFACTS + "/a/net/data/w.pt", "").body())
        .isEqualTo("early");
    finish(DONE);
    assertThat(master.files).isEqualTo(Map.of("net/data/w.pt", "early", "net-2/data/w.pt", "late"));
  }
}
