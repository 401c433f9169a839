package io.trainyard.contract.internal.compat;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.contract.api.Golden;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.Problem;
import io.trainyard.contract.internal.facts.Fact;
import io.trainyard.contract.internal.facts.RunFacts;
import io.trainyard.contract.internal.text.Sentences;
import io.trainyard.contract.model.ModelInputs;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.telemetry.MetricHistory;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NewerJsonTest {
  @ParameterizedTest
  @CsvSource({
    "'', model, TRANSFORMER, false",
    "'', predict, RANKS, false",
    "'', laterPredict, RANKS, false",
    "/result/estimate, metric, kappa, false",
    "/hyperparameters, epochs, unlimited, false",
    "/hyperparameters, optimizer, lion, true",
    "/hyperparameters, laterOptimizer, lion, true",
    "/hyperparameters, encoder, clip, true",
    "/hyperparameters, layers, attention 8, true",
    "/hyperparameters, dropout, adaptive, true"
  })
  void anUnknownValueIsShownAsItIs(String place, String field, String word, boolean knownKind)
      throws IOException {
    ObjectNode sent = golden(Route.RUN);
    sent.withObject("/result")
        .set(
            "estimate",
            Json.tree(
                bytes(
                    "{'metric':'accuracy','value':0.9,'low':0.8,'high':1.0,'baseline':0.1,'items':9}")));
    sent.withObject("/hyperparameters").remove("optimizer");
    ((ObjectNode) sent.at(place)).put(field, word);

    RunView run = NewerJson.read(Json.bytes(sent), RunView.class);

    assertThat(run.hasKnownKind()).isEqualTo(knownKind);
    assertThat(facts(run)).anyMatch(value -> value.contains(word));
    assertThat(NewerJson.text(run)).isEqualTo(Json.text(sent));
  }

  @Test
  void anUnknownOptionIsTheValueOfItsHyperparameter() throws IOException {
    ObjectNode sent = golden(Route.RUN);
    sent.withObject("/hyperparameters").put("schedule", "cyclic");

    RunView run = NewerJson.read(Json.bytes(sent), RunView.class);

    assertThat(run.hyperparameters().get(HyperparameterCatalog.SCHEDULE, run.model()))
        .isEqualTo("cyclic");
    assertThatThrownBy(() -> Json.read(Json.bytes(sent), RunView.class))
        .isInstanceOf(IOException.class);
  }

  @Test
  void anUnknownStateIsFinalOnlyIfTheRunHasEnded() throws IOException {
    ObjectNode sent =
        golden(Route.RUN).put("state", "EXPIRED").put("endedAt", "2026-11-23T20:00:00Z");

    RunView ended = NewerJson.read(Json.bytes(sent), RunView.class);
    RunView active =
        NewerJson.read(Json.bytes(sent.put("state", "ASLEEP").without("endedAt")), RunView.class);

    assertThat(List.of(ended.stateName(), active.stateName())).containsExactly("EXPIRED", "ASLEEP");
    assertThat(ended.state().isTerminal()).isTrue();
    assertThat(active.state().isTerminal()).isFalse();
  }

  @Test
  void aHistoryKeepsTheKnownMetricsBesideAnUnknownOne() throws IOException {
    ObjectNode sent = golden(Route.RUN_METRICS);
    MetricHistory known = Json.read(Json.bytes(sent), MetricHistory.class);
    sent.withArray("/metrics").insertObject(0).put("type", "scalar");

    assertThat(NewerJson.read(Json.bytes(sent), MetricHistory.class)).isEqualTo(known);
  }

  @Test
  void anUnknownPreparationAndErrorCodeStayInTheJson() throws IOException {
    ObjectNode inputs = golden(Route.MODEL_INPUTS);
    inputs.putObject("preparation").put("type", "video");
    byte[] problem = bytes("{'type':'t','title':'T','status':402,'code':'UNPAID','detail':'Pay.'}");

    assertThat(NewerJson.text(NewerJson.read(Json.bytes(inputs), ModelInputs.class)))
        .contains("video");
    assertThat(NewerJson.read(problem, Problem.class).code()).isEqualTo(ErrorCode.INTERNAL);
    assertThat(NewerJson.text(NewerJson.read(problem, Problem.class))).contains("UNPAID");
  }

  @ParameterizedTest
  @CsvSource({"{}", "[]", "null", "<html>", "'{\"runId\": 7}'"})
  void anAnswerOfAnotherProgramIsStillRefused(String answer) {
    assertThatThrownBy(() -> NewerJson.read(answer.getBytes(UTF_8), RunView.class))
        .isInstanceOf(IOException.class);
  }

  @Test
  void aLabelThatReleasedClientsCannotReadLeavesTheFieldPredict() throws IOException {
    RunView run = Json.read(Json.bytes(golden(Route.RUN).put("predict", "TAGS")), RunView.class);

    byte[] answer = Json.bytes(run);

    assertThat(Json.tree(answer).has("predict")).isFalse();
    assertThat(NewerJson.read(answer, RunView.class).labelKind()).isEqualTo(LabelKind.TAGS);
  }

  private static Stream<String> facts(RunView run) {
    RunFacts facts = new RunFacts(run, Sentences.PLAIN, Instant::toString, "", null, List.of());
    return Stream.of(RunFacts.Group.values())
        .flatMap(group -> facts.of(group).stream())
        .map(Fact::value);
  }

  private static ObjectNode golden(Route route) throws IOException {
    return (ObjectNode) Json.tree(Golden.answer(route).orElseThrow());
  }

  private static byte[] bytes(String json) {
    return json.replace('\'', '"').getBytes(UTF_8);
  }
}
