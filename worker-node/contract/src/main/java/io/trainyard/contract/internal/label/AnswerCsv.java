package io.trainyard.contract.internal.label;

import io.trainyard.contract.codec.Csv;
import io.trainyard.contract.model.ClassProbability;
import io.trainyard.contract.model.ItemPrediction;
import io.trainyard.contract.model.PredictedNumber;
import io.trainyard.contract.model.PredictedTags;
import io.trainyard.contract.model.Remarks;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes answers as CSV with a line for each file. {@link BoxCsv} writes those of detectors. */
public final class AnswerCsv {
  private final List<List<String>> lines = new ArrayList<>();
  private List<String> columns = List.of("prediction", "probability", Remarks.UNFAMILIAR);

  /** Takes an answer with at least its three best classes, or with an error. */
  public void add(String file, ItemPrediction answer) {
    lines.add(joined(List.of(file), answer.error() == null ? cells(answer) : List.of()));
  }

  private List<String> cells(ItemPrediction answer) {
    List<ClassProbability> classes = answer.classes();
    List<String> remark = List.of(Remarks.UNFAMILIAR);
    List<String> mark = List.of(Remarks.cell(answer.unfamiliar()));
    if (answer.number() != null) {
      columns = joined(PredictedNumber.COLUMNS, remark);
      return joined(answer.number().cells(), mark);
    }
    if (answer.tags() != null) {
      Stream<String> tags = PredictedTags.inOrder(classes).map(ClassProbability::label);
      columns = joined(PredictedTags.columns(tags), remark);
      return joined(answer.tags().cells(classes), mark);
    }
    List<String> ofClasses = ClassColumns.names(classes);
    columns = joined(List.of("prediction", "probability", Remarks.UNFAMILIAR), ofClasses);
    return joined(
        List.of(classes.get(0).label(), classes.get(0).shortText(), mark.get(0)),
        ofClasses.isEmpty() ? List.of() : ClassColumns.cells(classes));
  }

  public int files() {
    return lines.size();
  }

  /** A file without an answer gets empty cells. */
  public String text() {
    List<String> empty = Collections.nCopies(columns.size(), "");
    return lines.stream()
        .map(line -> Csv.lineWithoutFormulas(line.size() > 1 ? line : joined(line, empty)))
        .collect(Collectors.joining("", Csv.line(joined(List.of("file"), columns)), ""));
  }

  private static List<String> joined(List<String> first, List<String> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }
}
