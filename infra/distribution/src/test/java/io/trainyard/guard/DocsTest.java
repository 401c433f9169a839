package io.trainyard.guard;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.acceptance.Guide;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.node.metrics.MetricNames;
import io.trainyard.store.StoreMetrics;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The manual, the changelog and the READMEs name only what exists, and their tables are complete.
 */
class DocsTest {
  private static final Path ROOT = RepositoryTest.root();

  /** At least two words in CamelCase, such as {@code RunRegistry} or {@code TrainIT}. */
  private static final Pattern CLASS_NAME =
      Pattern.compile("`([A-Z][a-z]\\w*(?:[A-Z][a-z]\\w*|IT))(?=[.`])");

  private static final Pattern DECLARATION =
      Pattern.compile("\\b(?:class|interface|record|enum) ([A-Z]\\w+)");
  private static final Pattern NAMED_ROUTE = Pattern.compile("`([A-Z]+ /[^`?]*)");
  private static final Pattern NAMED_PAGE = Pattern.compile("\\b(docs/[\\w/-]+\\.md)");
  private static final Pattern ERROR_ROW =
      Pattern.compile("^\\| (\\d{3}) \\| (.+) \\|$", Pattern.MULTILINE);
  private static final Pattern CODE = Pattern.compile("\\b[A-Z]+(?:_[A-Z]+)*\\b");
  private static final Pattern METRIC = Pattern.compile("`(trainyard_[a-z_]+)");
  private static final Pattern LINK = Pattern.compile("]\\(([^)#:]+)(?:#[^)]*)?\\)");
  private static final Pattern LINKED_HEADING =
      Pattern.compile("]\\(((?:[^)#:]+\\.md)?)#([^)]+)\\)");
  private static final Pattern HEADING = Pattern.compile("^#+ +(.+?)$", Pattern.MULTILINE);

  @Test
  void everyNamedClassExists() {
    Set<String> classes =
        Stream.concat(
                files(ROOT, ".java").stream(),
                files(ROOT.resolve("worker-node/client-python/src"), ".py").stream())
            .flatMap(file -> found(file, DECLARATION).stream())
            .collect(Collectors.toSet());

    assertThat(found(ROOT.resolve("docs/contribute/architecture.md"), CLASS_NAME))
        .contains("RunRegistry", "JournalReducer");
    for (Path page : pages()) {
      assertThat(found(page, CLASS_NAME)).as(page.toString()).isSubsetOf(classes);
    }
  }

  @Test
  void everyLinkedFileExists() {
    for (Path page : pages()) {
      Path folder = page.toAbsolutePath().resolveSibling("");
      assertThat(found(page, LINK))
          .as(page.toString())
          .allMatch(link -> Files.exists(folder.resolve(link)));
    }
  }

  @Test
  void everyLinkedHeadingExists() {
    for (Path page : pages()) {
      assertThat(matches(page, LINKED_HEADING))
          .as(page.toString())
          .allMatch(link ->
              anchors(link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1)))
                  .contains(link.group(2)));
    }
  }

  /** The names under which GitHub's pages link to the headings of a page. */
  private static Set<String> anchors(Path page) {
    return matches(page, HEADING)
        .map(heading -> heading.group(1).toLowerCase(Locale.ROOT))
        .map(heading -> heading.replaceAll("[^\\w\\- ]", "").replace(' ', '-'))
        .collect(Collectors.toSet());
  }

  @Test
  void theGuidesHaveTheSameHeadingsAndSteps() {
    for (Guide guide : Guide.values()) {
      boolean tunes = guide == Guide.TEXTS || guide == Guide.PICTURES;
      assertThat(
              guide
                  .find("(?m)^##+ (.+)")
                  .filter(heading -> !(tunes && heading.equals("Fine-tune"))))
          .as(guide.name())
          .containsExactly(
              "Lay out the data", "Train", "Read the result", "Predict", "Export", "Read on");
      assertThat(guide.steps())
          .as("%s: whether each step shows its output", guide)
          .extracting(step -> !step.output().isEmpty())
          .containsExactly(true, true, true, false);
    }
  }

  @Test
  void theGuidesNameOnlyButtonsOfTheWindow() {
    Pattern text = Pattern.compile("(?m)^[\\w.]+=(.+?)…?$");
    Pattern bold = Pattern.compile("\\*\\*(.+?)\\*\\*");
    Set<String> texts =
        files(ROOT.resolve("desktop-app/src/main/resources"), ".properties").stream()
            .flatMap(file -> found(file, text).stream())
            .collect(Collectors.toSet());

    for (Guide guide : Guide.values()) {
      assertThat(guide.steps().stream().flatMap(step -> bold.matcher(step.window()).results()))
          .as(guide.name())
          .isNotEmpty()
          .extracting(button -> button.group(1))
          .allMatch(texts::contains);
    }
  }

  @Test
  void everyNamedRouteExists() {
    Set<String> routes =
        Arrays.stream(Route.values())
            .map(route -> route.method() + " " + route.path())
            .collect(Collectors.toSet());

    assertThat(found(ROOT.resolve("docs/reference/rest-api.md"), NAMED_ROUTE)).isNotEmpty();
    for (Path page : pages()) {
      assertThat(found(page, NAMED_ROUTE)).as(page.toString()).isSubsetOf(routes);
    }
  }

  @Test
  void everyPageThatAMessageOrACommentNamesExists() {
    Set<String> named =
        Stream.of(".java", ".xml", ".yml", ".env", ".sh", "trainyard")
            .flatMap(ending -> files(ROOT, ending).stream())
            .filter(Files::isRegularFile)
            .flatMap(file -> found(file, NAMED_PAGE).stream())
            .collect(Collectors.toSet());

    assertThat(named).isNotEmpty().allMatch(page -> Files.exists(ROOT.resolve(page)));
  }

  @Test
  void theTableOfErrorsHasAllCodes() {
    Set<String> codes =
        Arrays.stream(ErrorCode.values())
            .map(code -> code.status() + " " + code)
            .collect(Collectors.toSet());

    Set<String> documented =
        matches(ROOT.resolve("docs/reference/rest-api.md"), ERROR_ROW)
            .flatMap(row ->
                CODE.matcher(row.group(2)).results().map(c -> row.group(1) + " " + c.group()))
            .collect(Collectors.toSet());

    assertThat(documented).isEqualTo(codes);
  }

  @Test
  void theTableOfMetricsHasAllMetrics() {
    Set<String> names =
        Stream.of(MetricNames.class, StoreMetrics.class)
            .flatMap(type -> Arrays.stream(type.getFields()))
            .map(DocsTest::value)
            .filter(name -> name.startsWith("trainyard."))
            .map(name -> name.replace('.', '_'))
            .collect(Collectors.toSet());

    assertThat(found(ROOT.resolve("docs/operate/monitoring.md"), METRIC)).isEqualTo(names);
  }

  private static String value(Field constant) {
    try {
      return String.valueOf(constant.get(null));
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }

  private static List<Path> pages() {
    return files(ROOT, ".md").stream()
        .filter(page -> !ROOT.relativize(page).toString().matches("(.*/)?(src|\\.[^/]+)/.*"))
        .toList();
  }

  private static Set<String> found(Path page, Pattern pattern) {
    return matches(page, pattern).map(match -> match.group(1)).collect(Collectors.toSet());
  }

  private static Stream<MatchResult> matches(Path page, Pattern pattern) {
    try {
      return pattern.matcher(Files.readString(page)).results();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static List<Path> files(Path folder, String ending) {
    try (Stream<Path> files = Files.walk(folder)) {
      return files
          .filter(file -> file.toString().endsWith(ending) && !file.toString().contains("/target/"))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
