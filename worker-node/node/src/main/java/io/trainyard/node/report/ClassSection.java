package io.trainyard.node.report;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.score.ClassFigures;
import io.trainyard.contract.score.Estimate;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Precision and recall of each class, and the confusion matrix. */
final class ClassSection {
  /** More columns do not fit on a page. */
  private static final int MOST_IN_MATRIX = 20;

  private static final int MOST_LETTERS_ACROSS = 50;

  private ClassSection() {}

  static Html of(ReportContent content) {
    List<ClassFigures> classes = content.assessment().classes();
    if (classes.isEmpty()) {
      return Html.EMPTY;
    }
    long largest = classes.stream().mapToLong(ClassFigures::items).max().orElseThrow();
    Html table =
        Html.of(
            """
            <table class="figures"><thead><tr><th>Class</th><th>Items</th><th>Precision</th>\
            <th>Recall</th></tr></thead>{}</table>
            """,
            classes.stream().map(one -> row(one, largest)));
    return Html.section(
        "classes",
        "Each class",
        Html.note(
            "Precision: how many of the answers with this class are right. Recall: how many of the items of this class are found."),
        Html.of(
            "<div class=\"beside\">{}{}</div>",
            table,
            matrix(content.result().confusion(), classes)));
  }

  private static Html row(ClassFigures one, long largest) {
    Double precision = one.precision();
    Double recall = one.recall();
    return Html.of(
        "<tr><th>{}</th><td>{}</td><td>{}</td><td>{}</td></tr>\n",
        one.name(),
        Words.amount((double) one.items()),
        precision == null ? "never predicted" : Words.percent(precision, largest),
        recall == null ? "–" : Words.percent(recall, largest));
  }

  private static Html matrix(List<List<Integer>> counts, List<ClassFigures> classes) {
    int size = classes.size();
    Estimate ofTest = Estimate.ofConfusion(counts);
    if (ofTest == null || size > MOST_IN_MATRIX || counts.size() != size) {
      return Html.EMPTY;
    }
    int longest = classes.stream().mapToInt(one -> one.name().length()).max().orElseThrow();
    return Html.of(
        """
        <figure><figcaption>Confusion matrix of the {} test items</figcaption>
        <table class="matrix {}"><tr><td></td><th colspan="{}">Predicted class</th></tr>
        <tr><th>True class</th>{}</tr>{}</table></figure>
        """,
        Words.amount((double) ofTest.items()),
        longest * size > MOST_LETTERS_ACROSS ? "upright" : "level",
        size,
        classes.stream().map(one -> Html.of("<th><span>{}</span></th>", one.name())),
        IntStream.range(0, size).mapToObj(i -> matrixRow(i, classes.get(i).name(), counts.get(i))));
  }

  /** The colour shows the share of the row, so that the mistakes of a rare class stand out. */
  private static Html matrixRow(int actual, String name, List<Integer> counts) {
    double items = Math.max(1, counts.stream().mapToLong(Integer::longValue).sum());
    Stream<Html> cells =
        IntStream.range(0, counts.size())
            .mapToObj(
                i ->
                    Html.of(
                        "<td class=\"{}\" style=\"--share:{}\">{}</td>",
                        counts.get(i) == 0 ? "none" : i == actual ? "right" : "wrong",
                        Words.number(Math.sqrt(counts.get(i) / items), 2),
                        counts.get(i)));
    return Html.of("<tr><th>{}</th>{}</tr>\n", name, cells);
  }
}
