package io.trainyard.node.http.predict;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.dataset.TagLabel;
import io.trainyard.contract.detection.BoxLabel;
import io.trainyard.contract.detection.ObjectBox;
import io.trainyard.contract.detection.PredictedObjects;
import io.trainyard.contract.internal.label.BoxSet;
import io.trainyard.contract.internal.label.OneClass;
import io.trainyard.contract.internal.label.OneNumber;
import io.trainyard.contract.internal.label.TagSet;
import io.trainyard.contract.model.ClassProbability;
import io.trainyard.contract.model.ItemPrediction;
import io.trainyard.contract.model.PredictedNumber;
import io.trainyard.contract.model.PredictedTags;
import io.trainyard.contract.model.UnfamiliarCell;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class CsvPredictionsTest {
  private static final OneClass TWO = new OneClass(List.of("a", "b"));

  @Test
  void writesNoFormulas() throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();

    new CsvPredictions(out, false, 1, false).begin(List.of("=1+1", "-5"), TWO);

    assertThat(out.toString(StandardCharsets.UTF_8)).startsWith("'=1+1,-5,prediction");
  }

  @Test
  void remarksFollowTheAnswer() throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    CsvPredictions csv = new CsvPredictions(out, true, 1, false);
    List<ClassProbability> same = List.of(new ClassProbability(0, "=same", 0.75));
    List<UnfamiliarCell> far = List.of(new UnfamiliarCell("notes", "-9", "1", "2"));

    csv.begin(List.of("notes"), TWO);
    csv.add(
        List.of("-9"),
        new ItemPrediction("1", same, null, null, null, true, far, null, null, null));
    csv.add(
        List.of("@anna"),
        new ItemPrediction(
            "2", same, null, null, null, false, null, List.of("Filled."), null, null));
    csv.add(List.of("b"), ItemPrediction.ofClass("3", List.of(), null, "Refused."));

    assertThat(out.toString(StandardCharsets.UTF_8).lines().map(line -> line.replace("\"", "")))
        .containsExactly(
            "notes,prediction,probability,unfamiliar,notes_2",
            "-9,'=same,0.75,yes,Unlike the training data: notes -9; trained on 1 to 2.",
            "'@anna,'=same,0.75,no,Filled.",
            "b,,,,Refused.");
  }

  @Test
  void topAddsColumnsForAsManyClassesAsTheModelHas() throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    CsvPredictions csv = new CsvPredictions(out, false, 5, false);
    List<ClassProbability> both =
        List.of(new ClassProbability(1, "b", 0.75), new ClassProbability(0, "a", 0.25));

    csv.begin(List.of("x"), TWO);
    csv.add(List.of("1"), ItemPrediction.ofClass("1", List.of(), null, "Refused."));
    csv.add(List.of("2"), ItemPrediction.ofClass("2", both, null, null));

    assertThat(out.toString(StandardCharsets.UTF_8).lines())
        .containsExactly(
            "x,prediction,probability,prediction2,probability2", "1,,,,", "2,b,0.75,a,0.25");
  }

  @Test
  void aDetectorHasARowForEachBox() throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    CsvPredictions csv = new CsvPredictions(out, false, 1, false);
    List<ObjectBox> two =
        List.of(
            new ObjectBox("=a", 0.75, 0, 1.5, 20, 30, null),
            new ObjectBox("b", 0.5, 1, 2, 3, 4, null));

    csv.begin(List.of("item"), new BoxSet(List.of("=a", "b"), new BoxLabel("COCO")));
    for (List<ObjectBox> boxes : List.of(two, List.<ObjectBox>of())) {
      PredictedObjects objects = new PredictedObjects(boxes, 0.4, 0.4);
      csv.add(
          List.of("has " + boxes.size()),
          new ItemPrediction("1", List.of(), null, null, null, null, null, null, null, objects));
    }
    csv.add(List.of("broken"), ItemPrediction.ofClass("3", List.of(), null, "Refused."));

    assertThat(out.toString(StandardCharsets.UTF_8).lines())
        .containsExactly(
            "item,prediction,probability,xmin,ymin,xmax,ymax",
            "has 2,'=a,0.75,0.0,1.5,20.0,30.0",
            "has 2,b,0.5,1.0,2.0,3.0,4.0",
            "has 0,,,,,,",
            "broken,,,,,,");
  }

  @Test
  void aNumberHasThreeColumns() throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    CsvPredictions csv = new CsvPredictions(out, false, 1, false);

    csv.begin(
        List.of("low"),
        new OneNumber(
            "y",
            new NumberLabel(
                0,
                new NumberLabel.Levels(-3, 3, 0, 1),
                new NumberLabel.Targets(-3, 3, null, 0, 1))));
    csv.add(
        List.of("a"),
        new ItemPrediction(
            "1",
            List.of(),
            null,
            null,
            new PredictedNumber(-1.23456, -3, 0.5),
            null,
            null,
            null,
            null,
            null));
    csv.add(List.of("b"), ItemPrediction.ofClass("2", List.of(), null, "It is damaged."));

    assertThat(out.toString(StandardCharsets.UTF_8).lines())
        .containsExactly("low,prediction,low_2,high", "a,-1.235,-3,0.5", "b,,,");
  }

  @Test
  void eachTagHasAColumnBeforeTheAnswerWhichMayBeEmpty() throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    CsvPredictions csv = new CsvPredictions(out, false, 3, false);
    List<ClassProbability> all =
        List.of(new ClassProbability(1, "big", 0.5), new ClassProbability(0, "red", 0.25));

    csv.begin(List.of("x"), new TagSet(List.of("red", "big"), new TagLabel("tags", "|")));
    for (List<String> given : List.of(List.of("red", "big"), List.<String>of())) {
      PredictedTags tags = new PredictedTags(given, 0.125);
      csv.add(
          List.of("a"),
          new ItemPrediction("1", all, null, null, null, null, null, null, tags, null));
    }
    csv.add(List.of("b"), ItemPrediction.ofClass("2", List.of(), null, "It is damaged."));

    assertThat(out.toString(StandardCharsets.UTF_8).lines())
        .containsExactly(
            "x,probability_red,probability_big,prediction,probability",
            "a,0.25,0.5,red|big,0.125",
            "a,0.25,0.5,,0.125",
            "b,,,,");
  }

  @Test
  void eachOfTwoClassesGetsAColumnThatSortsByRisk() throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    CsvPredictions csv = new CsvPredictions(out, true, 1, true);
    csv.begin(List.of("x"), TWO);
    csv.add(
        List.of("1"),
        ItemPrediction.ofClass("1", List.of(new ClassProbability(0, "a", 0.98)), null, null));
    csv.add(
        List.of("2"),
        ItemPrediction.ofClass("2", List.of(new ClassProbability(1, "b", 0.25)), null, null));
    csv.add(List.of("3"), ItemPrediction.ofClass("3", List.of(), null, "Refused."));

    assertThat(out.toString(StandardCharsets.UTF_8).lines())
        .containsExactly(
            "x,prediction,probability,unfamiliar,notes,probability_a,probability_b",
            "1,a,0.98,,,0.98,0.02",
            "2,b,0.25,,,0.75,0.25",
            "3,,,,Refused.,,");
  }
}
