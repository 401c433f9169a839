package io.trainyard.node.report;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.score.AssessedItem;
import io.trainyard.contract.score.AssessedItem.Place;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.ItemPage;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The worst mistakes and the doubtful labels, as the user knows the items. */
final class ItemSections {
  private static final String HELD_OUT =
      " Each answer is from a network that did not learn the item, so the finished model may answer it better.";

  private ItemSections() {}

  static boolean showItems(Assessment assessment) {
    return !assessment.mistakes().items().isEmpty()
        || !assessment.doubtfulLabels().items().isEmpty();
  }

  static Html mistakes(Assessment assessment) {
    List<AssessedItem> items = assessment.mistakes().items();
    if (items.isEmpty()) {
      return Html.EMPTY;
    }
    return Html.section(
        "mistakes",
        "Worst mistakes",
        Html.note(
            items.get(0).probability() == null
                ? "The largest errors." + HELD_OUT
                : "The most confident wrong answers of each kind." + HELD_OUT),
        cards(items));
  }

  /** Those that are among the worst mistakes, too, are only named. */
  static Html doubtfulLabels(Assessment assessment) {
    ItemPage page = assessment.doubtfulLabels();
    if (page.items().isEmpty()) {
      return Html.EMPTY;
    }
    List<Place> above = assessment.mistakes().items().stream().map(AssessedItem::place).toList();
    List<String> repeated =
        page.items().stream()
            .map(AssessedItem::place)
            .filter(above::contains)
            .map(ItemSections::name)
            .toList();
    return Html.section(
        "doubtful",
        "Labels to check",
        Html.note(
            "The model firmly contradicts %s of the labels%s. They are candidates: the model may be the one that is wrong."
                .formatted(
                    Words.amount(page.total()),
                    page.total() > page.items().size()
                        ? "; here are the first " + page.items().size()
                        : "")),
        repeated.isEmpty()
            ? Html.EMPTY
            : Html.of("<p>Shown among the mistakes: {}.</p>\n", String.join("; ", repeated)),
        cards(page.items().stream().filter(item -> !above.contains(item.place())).toList()));
  }

  private static Html cards(List<AssessedItem> items) {
    boolean pictures = items.stream().anyMatch(item -> png(item.place()) != null);
    return Html.of(
        "<div class=\"{}\">{}</div>",
        pictures ? "pictures" : "rows",
        items.stream().map(ItemSections::card));
  }

  private static Html card(AssessedItem item) {
    Double probability = item.probability();
    List<Place> similar = item.similar().stream().filter(place -> png(place) != null).toList();
    return Html.of(
        """
        <article>{}<p class="answer"><span class="place">{}</span> <span>Label <b>{}</b>,
        answer <b>{}</b>{}</span></p>{}{}</article>
        """,
        picture(item.place()),
        name(item.place()),
        item.actual(),
        item.predicted(),
        probability == null ? "" : " (" + Words.percent(probability, 1) + ")",
        Html.of("{}{}", RecordingCurves.of(item.place().item()), cells(item.place().item())),
        similar.isEmpty()
            ? Html.EMPTY
            : Html.of(
                "<p class=\"place\">Most similar training pictures</p><div class=\"similar\">{}</div>",
                similar.stream().map(ItemSections::similar)));
  }

  private static Html similar(Place place) {
    String label = Objects.requireNonNull(place.item()).label();
    return Html.of("<div>{}{}</div>", picture(place), label);
  }

  private static Html picture(Place place) {
    String png = png(place);
    return png == null
        ? Html.EMPTY
        : Html.of(
            "<img src=\"data:image/png;base64,{}\" alt=\"{}\" title=\"{}\"/>",
            png,
            name(place),
            name(place));
  }

  private static @Nullable String png(Place place) {
    ItemSample sample = place.item();
    return sample == null ? null : sample.png();
  }

  private static Html cells(@Nullable ItemSample sample) {
    Map<String, String> cells = sample == null ? null : sample.cells();
    if (cells == null) {
      return Html.EMPTY;
    }
    return Html.of(
        "<dl class=\"cells\">{}</dl>",
        cells.entrySet().stream()
            .map(
                cell ->
                    Html.of("<div><dt>{}</dt><dd>{}</dd></div>", cell.getKey(), cell.getValue())));
  }

  /** Such as {@code roses/17.jpg}, {@code line 12}, or else {@code test item 4}. */
  private static String name(Place place) {
    ItemSample sample = place.item();
    String file = sample == null ? null : sample.file();
    Long line = sample == null ? null : sample.line();
    if (line != null) {
      return (file == null ? "" : file + ", ") + "line " + line;
    }
    return file == null ? place.split() + " item " + (place.index() + 1) : file;
  }
}
