package io.trainyard.node.http.predict;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.model.ClassProbability;
import io.trainyard.contract.model.ItemPrediction;
import io.trainyard.contract.model.PredictedNumber;
import io.trainyard.contract.model.UnfamiliarCell;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class CsvPredictionsTest {
  @Test
  void writesNoFormulas() throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();

    new CsvPredictions(out, false).begin(List.of("=1+1", "-5"), false);

    assertThat(out.toString(StandardCharsets.UTF_8)).startsWith("'=1+1,-5,prediction");
  }

  @Test
  void remarksFollowTheAnswer() throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    CsvPredictions csv = new CsvPredictions(out, true);
    List<ClassProbability> same = List.of(new ClassProbability(0, "=same", 0.75));
    List<UnfamiliarCell> far = List.of(new UnfamiliarCell("notes", "-9", "1", "2"));

    csv.begin(List.of("notes"), false);
    csv.add(List.of("-9"), new ItemPrediction("1", same, null, null, null, true, far, null));
    csv.add(
        List.of("@anna"),
        new ItemPrediction("2", same, null, null, null, false, null, List.of("Filled.")));
    csv.add(List.of("b"), new ItemPrediction("3", List.of(), null, "Refused."));

    assertThat(out.toString(StandardCharsets.UTF_8).lines().map(line -> line.replace("\"", "")))
        .containsExactly(
            "notes,prediction,probability,unfamiliar,notes_2",
            "-9,'=same,0.75,yes,Unlike the training data: notes -9; trained on 1 to 2.",
            "'@anna,'=same,0.75,no,Filled.",
            "b,,,,Refused.");
  }

  @Test
  void aNumberHasThreeColumns() throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    CsvPredictions csv = new CsvPredictions(out, false);

    csv.begin(List.of("low"), true);
    csv.add(
        List.of("a"),
        new ItemPrediction(
            "1", List.of(), null, null, new PredictedNumber(-1.23456, -3, 0.5), null, null, null));
    csv.add(List.of("b"), new ItemPrediction("2", List.of(), null, "It is damaged."));

    assertThat(out.toString(StandardCharsets.UTF_8).lines())
        .containsExactly("low,prediction,low_2,high", "a,-1.235,-3,0.5", "b,,,");
  }
}
