package io.trainyard.node.http.predict;

import io.trainyard.contract.codec.Csv;
import io.trainyard.contract.internal.label.ClassColumns;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.model.ItemPrediction;
import io.trainyard.contract.model.Remarks;
import io.trainyard.node.service.Predictor.Delivery;
import io.trainyard.node.service.Predictor.PredictionReceiver;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes items with their original columns, the predicted class and its probability, or the
 * predicted number and its range, as CSV in UTF-8. These are empty for an item that could not be
 * classified. Not thread-safe.
 */
final class CsvPredictions implements PredictionReceiver {
  private final OutputStream out;
  private final boolean remarks;
  private final boolean probabilities;
  private final int top;
  private List<String> ofClasses = List.of();
  private int columns;
  private List<String> answers = List.of();

  /**
   * @param remarks whether to add the columns of {@link Remarks}
   * @param top for how many classes there are columns, if the model has this many
   * @param probabilities whether to end with the {@link ClassColumns}
   */
  CsvPredictions(OutputStream out, boolean remarks, int top, boolean probabilities) {
    this.probabilities = probabilities;
    this.top = top;
    this.out = out;
    this.remarks = remarks;
  }

  @Override
  public void begin(List<String> names, LabelType label) throws IOException {
    columns = names.size();
    answers = label.answerColumns(top);
    List<String> header = new ArrayList<>(names);
    answers.forEach(name -> header.add(unused(name, header)));
    if (remarks) {
      header.add(unused(Remarks.UNFAMILIAR, header));
      header.add(unused(Remarks.NOTES, header));
    }
    ofClasses = probabilities ? label.probabilityColumns() : List.of();
    ofClasses.forEach(name -> header.add(unused(name, header)));
    out.write(Csv.lineWithoutFormulas(header).getBytes(StandardCharsets.UTF_8));
  }

  /** Returns the name, or the name with a number if a column of the table has it. */
  private static String unused(String name, List<String> taken) {
    String free = name;
    for (int number = 2; taken.contains(free); number++) {
      free = name + "_" + number;
    }
    return free;
  }

  @Override
  public void add(List<String> cells, ItemPrediction prediction) throws IOException {
    format(cells, prediction).run();
  }

  @Override
  public Delivery format(List<String> cells, ItemPrediction prediction) {
    String lines =
        answerRows(prediction).stream()
            .map(answer -> line(cells, answer, prediction))
            .collect(Collectors.joining());
    byte[] bytes = lines.getBytes(StandardCharsets.UTF_8);
    return () -> out.write(bytes);
  }

  /** Only a detector answers an item with several rows. */
  private List<List<String>> answerRows(ItemPrediction prediction) {
    if (prediction.objects() != null) {
      return prediction.objects().rows();
    }
    if (prediction.number() != null) {
      return List.of(prediction.number().cells());
    }
    if (prediction.tags() != null) {
      return List.of(prediction.tags().cells(prediction.classes()));
    }
    return List.of(
        prediction.classes().isEmpty()
            ? Collections.nCopies(answers.size(), "")
            : prediction.classes().stream()
                .flatMap(likely -> Stream.of(likely.label(), likely.shortText()))
                .toList());
  }

  private String line(List<String> cells, List<String> answer, ItemPrediction prediction) {
    List<String> line = new ArrayList<>(cells.subList(0, Math.min(columns, cells.size())));
    while (line.size() < columns) {
      line.add("");
    }
    line.addAll(answer);
    if (remarks) {
      line.add(Remarks.cell(prediction.unfamiliar()));
      line.add(
          Objects.requireNonNullElseGet(
              prediction.error(), () -> String.join(" ", prediction.remarks())));
    }
    if (!ofClasses.isEmpty()) {
      line.addAll(ClassColumns.cells(prediction.classes()));
    }
    return Csv.lineWithoutFormulas(line);
  }
}
