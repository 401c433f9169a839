package io.trainyard.node.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.contract.api.Golden;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.dataset.SoundPreparation;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.AssessedItem;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.ClassFigures;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.ItemPage;
import io.trainyard.contract.score.TagRates;
import io.trainyard.system.sound.PlainWav;
import java.io.StringReader;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;

class ReportPageTest {
  private static final List<String> MARKUP =
      List.of(
          "<script>alert(1)</script>",
          "</title>",
          "</style>",
          "\" onerror=\"x",
          "'",
          "<!--",
          "]]>",
          "&lt;",
          "&",
          "{}",
          "%s",
          "$1",
          "\\",
          "<img src=//x>",
          "ü",
          "猫",
          " ");
  private static final List<Double> NUMBERS =
      List.of(
          0.0,
          1.0,
          -3.5,
          0.31,
          1e-300,
          1e-9,
          2.5e6,
          1e30,
          1e308,
          -1e308,
          Double.NaN,
          Double.POSITIVE_INFINITY);

  private final SampleReports plain = new SampleReports(() -> "word", () -> 0.5);

  @Test
  void aReportOfClassesHasEverySection() throws Exception {
    Document page = parse(plain.content(false));

    assertThat(all(page, "section").map(element -> element.getAttribute("id")))
        .containsExactly(
            "verdict",
            "findings",
            "setup",
            "learning",
            "classes",
            "threshold",
            "columns",
            "mistakes",
            "doubtful");
    assertThat(text(page))
        .contains(
            "Expect about 98 % right",
            " items, each with a model that was not trained on that item. The range is",
            "contains items of the data",
            "trainyard clone ",
            "Confusion matrix of the 100 test items",
            "stored threshold 0.3",
            "for 25 % of the items",
            "Shown among the mistakes: word, line 1.");
    assertThat(all(page, "article")).hasSize(2);
    assertThat(all(page, "meta").map(element -> element.getAttribute("content")))
        .anyMatch(policy -> policy.startsWith("default-src 'none';"));
  }

  @Test
  void theStoredThresholdIsMarkedAtItsRatesInTheRocCurve() throws Exception {
    assertThat(ReportPage.of(plain.content(false), List.of(), "1.2.3"))
        .contains("<circle class=\"second\" cx=\"104\" cy=\"190\"");
  }

  @Test
  void aReportOfNumbersHasTheErrorsInTheUnitOfTheLabel() throws Exception {
    assertThat(text(parse(plain.content(true))))
        .contains("off by 41,000", "RMSE 15,000, R² 0.900", "True word", "Predicted word")
        .doesNotContain("Precision", "Accuracy");
  }

  @Test
  void theImportanceOfAColumnHasThreeDigitsAtMost() throws Exception {
    ReportContent content = new SampleReports(() -> "word", () -> 12_345.6).content(true);

    assertThat(ReportPage.of(content, List.of(), "1.2.3")).contains("<td>12,300</td>");
  }

  @Test
  void withoutModelAndDatasetItHasWhatTheRunTells() throws Exception {
    ReportContent full = plain.content(false);
    Assessment ofRun = Assessment.of(full.result(), List.of());

    assertThat(text(parse(new ReportContent(full.run(), null, null, ofRun, List.of(), List.of()))))
        .contains(
            "Expect about",
            "Confusion matrix",
            "model has been removed",
            "dataset has been removed")
        .doesNotContain("contains items");
  }

  @Test
  void saysIfTheFoldsLearnedTheTestItems() throws Exception {
    ReportContent folds = plain.unusual();
    ObjectNode json = (ObjectNode) Json.tree(Golden.answer(Route.DATASET).orElseThrow());
    DatasetView drawn = Json.read(Json.bytes(json.put("foldsLearnAll", true)), DatasetView.class);

    assertThat(
            text(
                parse(
                    new ReportContent(
                        folds.run(), drawn, null, folds.assessment(), folds.epochs(), List.of()))))
        .contains(" test; the folds trained and tested on all in turn");
  }

  @Test
  void foldsSteeringRecordingsAndShortenedListsAreExplained() throws Exception {
    Document page = parse(plain.unusual());

    assertThat(text(page))
        .contains(
            "A model of mnist",
            "See the worst mistakes.",
            "not clearly better than that of guessing",
            "5 networks of 421,642 parameters plus boosted trees and a random forest",
            "The curves show the network alone",
            "the best network of each fold, on average that of epoch 2",
            "learning rate 1, not applied: run ended",
            "The mean of 5 folds.",
            "never predicted",
            "These are 15 of 16 columns.",
            "The largest errors.",
            "7 of the labels; here are the first 1.",
            "test item 4");
    assertThat(all(page, "polyline").map(element -> element.getAttribute("points")))
        .containsExactly("0,44 480,4 ");
  }

  @Test
  void drawsEveryClipAndContainsTheSoundOfAsManyAsKeepItSmall() throws Exception {
    float[] samples = new float[SoundPreparation.MAX_SAMPLES];
    samples[0] = -0.5f;
    ItemSample clip = ItemSample.clip("dog", PlainWav.of(samples));
    AssessedItem wrong =
        new AssessedItem(
            new AssessedItem.Place("test", 3, clip), "dog", "cat", 0.9, List.of(), null);
    ReportContent full = plain.content(false);
    ItemPage twelve = ItemPage.of(Collections.nCopies(12, wrong));
    Assessment clips = full.assessment().withItems(twelve, ItemPage.of(List.of()), List.of());

    Document page = parse(new ReportContent(full.run(), null, null, clips, List.of(), List.of()));

    assertThat(all(page, "path").map(element -> element.getAttribute("d")))
        .filteredOn(bars -> bars.startsWith("M0 0v40M1 19v1"))
        .hasSize(12);
    assertThat(all(page, "audio").map(element -> element.getAttribute("src")))
        .hasSize(4)
        .containsOnly("data:audio/wav;base64," + clip.wav());
    assertThat(text(page)).contains("only the first clips can be played");
    assertThat(all(page, "meta").map(element -> element.getAttribute("content")))
        .anyMatch(policy -> policy.contains("media-src data:;"));
  }

  @Test
  void withoutHeldOutItemsItSaysThatThereIsNoScore() throws Exception {
    RunView run = plain.content(false).run();
    Assessment none =
        Assessment.withoutVerdict(
            null,
            List.of(),
            List.of(),
            null,
            List.of(),
            List.of(),
            ItemPage.EMPTY,
            ItemPage.EMPTY,
            List.of());

    assertThat(text(parse(new ReportContent(run, null, null, none, List.of(), List.of()))))
        .contains("No item was held out")
        .doesNotContain("Expect about");
  }

  @Test
  void noTextChangesTheElementsOrTheirAttributes() throws Exception {
    Random random = new Random(1);
    Supplier<String> hostile =
        () ->
            random.ints(4, 0, MARKUP.size()).mapToObj(MARKUP::get).collect(Collectors.joining())
                + (char) random.nextInt(random.nextBoolean() ? 0x20 : 0x10000);
    for (boolean numbers : List.of(false, true)) {
      List<String> expected = structure(parse(plain.content(numbers)));
      for (int trial = 0; trial < 20; trial++) {
        assertThat(structure(parse(new SampleReports(hostile, () -> 0.5).content(numbers))))
            .isEqualTo(expected);
      }
    }
  }

  @Test
  void aForecastHasAChoiceOfSeriesWithTheirRanges() throws Exception {
    Document page = parse(plain.forecast());

    assertThat(all(page, "input").map(element -> element.hasAttribute("checked")))
        .containsExactly(true, false);
    assertThat(all(page, "polygon")).hasSize(4);
    assertThat(text(page))
        .contains(
            "over the next 2 days",
            "Backtests against what happened",
            "contains items of the data",
            "Examples for the network")
        .doesNotContain("guessing");
  }

  @Test
  void theNamesAndTimesOfSeriesStayText() throws Exception {
    String name = String.join("", MARKUP);

    Document page = parse(new SampleReports(() -> name, () -> 0.5).forecast());

    assertThat(structure(page)).isEqualTo(structure(parse(plain.forecast())));
    assertThat(all(page, "label").map(Element::getTextContent)).containsExactly(name, name);
  }

  @Test
  void aReportOfADetectorDrawsItsMistakes() throws Exception {
    Document page = parse(plain.detector());

    assertThat(text(page))
        .contains(
            "Finds 174 of 200 held-out objects, with 12 false positives.",
            "The recall is 87 % (83 to 91), and the precision is 94 %.",
            "40 held-out pictures with 200 objects, at a threshold of 0.42",
            "mAP50 after each epoch",
            "+detector",
            "ObjectsPrecisionRecallAP50",
            "Missed: 1 word",
            "contains items of the data")
        .doesNotContain("ccuracy", "guessing", "Confusion");
    assertThat(all(page, "path").filter(path -> path.getAttribute("class").equals("missed")))
        .singleElement()
        .extracting(path -> path.getAttribute("d"))
        .isEqualTo("M0.1000 0.2000H0.3000V0.4000H0.1000Z");
  }

  @Test
  void theClassesOfBoxesStayText() throws Exception {
    Document page = parse(new SampleReports(() -> String.join("", MARKUP), () -> 0.5).detector());

    assertThat(structure(page)).isEqualTo(structure(parse(plain.detector())));
  }

  @Test
  void textsArriveAsTheyAre() throws Exception {
    String name = String.join("", MARKUP);

    Document page = parse(new SampleReports(() -> name, () -> 0.5).content(false));

    assertThat(all(page, "dt").map(Element::getTextContent)).contains(name);
    assertThat(all(page, "img").map(element -> element.getAttribute("alt")))
        .contains(name + ", line 1");
  }

  @Test
  void everyDotLiesInsideItsChartWhateverTheNumbers() throws Exception {
    Random random = new Random(2);
    SampleReports odd =
        new SampleReports(() -> "word", () -> NUMBERS.get(random.nextInt(NUMBERS.size())));
    for (int trial = 0; trial < 40; trial++) {
      for (Element dot : all(parse(odd.content(true)), "circle").toList()) {
        assertThat(Double.parseDouble(dot.getAttribute("cx"))).isBetween(72.0, 392.0);
        assertThat(Double.parseDouble(dot.getAttribute("cy"))).isBetween(10.0, 250.0);
      }
    }
  }

  /** The page is well-formed XML, too, so a strict parser can read it. */
  private static Document parse(ReportContent content) throws Exception {
    return DocumentBuilderFactory.newDefaultInstance()
        .newDocumentBuilder()
        .parse(new InputSource(new StringReader(ReportPage.of(content, List.of(), "1.2.3"))));
  }

  private static String text(Document page) {
    return page.getDocumentElement().getTextContent();
  }

  private static List<String> structure(Document page) {
    return all(page, "*")
        .map(element -> element.getTagName() + element.getAttributes().getLength())
        .toList();
  }

  private static Stream<Element> all(Document page, String tag) {
    NodeList found = page.getElementsByTagName(tag);
    return IntStream.range(0, found.getLength()).mapToObj(i -> (Element) found.item(i));
  }

  @Test
  void aReportOfTagsHasTheirThresholds() throws Exception {
    Estimate estimate = Estimate.ofAccuracy(0.6, 0.2, 100, 100).withTags(new TagRates(0.75, 0.5));
    ClassFigures red = new ClassFigures("red", 60, 30, 40, 0.75, 0.5, 0.31, 0.8, null);
    AssessedItem missed =
        new AssessedItem(new AssessedItem.Place("test", 0, null), "red", "", null, List.of(), null);
    Assessment ofTags =
        Assessment.withoutVerdict(
            estimate,
            List.of(),
            List.of(red),
            null,
            List.of(),
            List.of(),
            ItemPage.of(List.of(missed)),
            ItemPage.EMPTY,
            List.of());

    assertThat(
            text(
                parse(
                    new ReportContent(
                        plain.runWithTags(), null, null, ofTags, List.of(), List.of()))))
        .contains("50 % of the true tags", "F1 60 %", "Each tag", "80 %31 %", "answer no tags");
  }
}
