package io.trainyard.data.table.predict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.DerivedInput;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.InputColumn.NumberInput;
import io.trainyard.contract.dataset.NumericColumnFormat;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.table.InventedExamples;
import io.trainyard.data.table.TableFixture;
import io.trainyard.data.table.cell.Dashes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tables of 200 rows, of which 150 have no digit in the column cost. */
class AccountingZerosTest {
  private static final String ZERO = "gaps={\"cost\":\"zero\"}";

  @TempDir Path folder;

  /** The form has # for the digits; every fifth amount takes the second form. */
  private static IntFunction<String> cells(String zero, String form, String fifth, Locale locale) {
    return row ->
        row % 4 != 1
            ? zero
            : (row % 5 == 0 ? fifth : form)
                .replace("#", String.format(locale, "%,.2f", 37.5 * row));
  }

  private static IntFunction<String> dollars(String zero) {
    return cells(zero, "$#", "$#", Locale.US);
  }

  private ParsedDataset read(IntFunction<String> cost, String... options) throws IOException {
    String rows =
        IntStream.range(0, 200)
            .mapToObj(
                row -> "%s;%d.5;%d.25\n".formatted(cost.apply(row), row * 7 % 61, row * 11 % 97))
            .collect(Collectors.joining());
    return new TableFixture(folder).read("cost;age;size\n" + rows, options);
  }

  private static TablePreparation table(ParsedDataset dataset) {
    return (TablePreparation) Objects.requireNonNull(dataset.preparation());
  }

  private static float[] predicted(TablePreparation table, @Nullable Object cost) {
    return new PredictionRowPreparer(table)
        .encode(Collections.singletonMap("cost", cost))
        .numbers();
  }

  private static List<String> codes(ParsedDataset dataset) {
    return dataset.arrangement().warnings().stream().map(DataWarning::code).toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "' $-   ' | ' $# ' | ' $(#)' | en",
        "$ - | $ # | -$ # | en",
        "- € | # € | #- € | de",
        "'-,-- €' | # € | '12,- €' | de",
        "EUR – | EUR # | EUR # | de",
        "CHF -.- | CHF # | CHF 12.- | en",
        "$- | # | # | en",
        "' -   ' | ' # ' | ' # ' | en",
        "- | # | (#) | en",
        "— | £# | (£#) | en"
      })
  void theDashOfAccountsIsZeroAsLabelAsInputAndInNewRows(
      String zero, String form, String fifth, String language) throws IOException {
    Locale locale = Locale.forLanguageTag(language);
    ParsedDataset asLabel = read(cells(zero, form, fifth, locale), "label=cost");
    ParsedDataset plain = read(cells("0", form, fifth, locale), "label=cost");

    assertThat(asLabel.items()).isEqualTo(200);
    assertThat(table(asLabel).numberLabel()).isNotNull().isEqualTo(table(plain).numberLabel());
    assertThat(asLabel.warnings())
        .contains(ImportNote.DASHES_AS_ZERO.sentence("cost", zero.strip(), 150, "cost"))
        .noneMatch(warning -> warning.contains("gaps among"));

    TablePreparation asInput =
        InventedExamples.of(table(read(cells(zero, form, fifth, locale), "label=size")));
    assertThat(asInput.inputs().get(0).learnsFromGaps()).isFalse();
    assertThat(new PredictionRowPreparer(asInput).start(Map.of("cost", zero, "age", 3)).sentences())
        .isEmpty();
    assertThat(predicted(asInput, zero)).isEqualTo(predicted(asInput, 0));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "- | # °C | -# °C",
        "' -   ' | # kg | (# kg)",
        "- | # | -#",
        "- | $# | $#",
        "' -   ' | 1.5 | 2.5",
        "- | (#) | 0.00",
        "$- | # kg | # kg",
        "'' | $# | $#"
      })
  void otherDashesAndEmptyCellsStayGaps(String gap, String form, String fifth) throws IOException {
    ParsedDataset dataset =
        read(cells(gap, form, fifth, Locale.US), "label=cost", "predict=number");

    assertThat(dataset.items()).isEqualTo(50);
    assertThat(codes(dataset)).doesNotContain("DASHES_AS_ZERO");
  }

  @Test
  void theWarningsProposeTheOtherMeaning() throws IOException {
    ParsedDataset blank = read(dollars(""), "label=cost");
    ParsedDataset unknown = read(dollars("$-"), "label=cost", ZERO.replace("zero", "unknown"));

    assertThat(blank.arrangement().warnings())
        .extracting(DataWarning::options)
        .contains(Map.of("gaps", ZERO.substring(5)));
    assertThat(read(dollars(""), "label=cost", ZERO).items()).isEqualTo(200);
    assertThat(unknown.items()).isEqualTo(50);
    assertThat(codes(unknown)).doesNotContain("DASHES_AS_ZERO", "GAPS_MAY_BE_ZERO");
  }

  @Test
  void aModelRemembersThatGapsAreZero() throws IOException {
    TablePreparation table =
        table(read(row -> row % 4 == 0 ? "" : "$" + row % 37, "label=size", ZERO));

    assertThat(predicted(table, ""))
        .isEqualTo(predicted(table, 0))
        .isEqualTo(predicted(table, null));
  }

  @Test
  void refusesTheOptionForAColumnThatIsMissingOrHasWords() {
    assertThatThrownBy(() -> read(dollars(""), "label=size", ZERO.replace("cost", "price")))
        .hasMessageContaining("no column \"price\"");
    assertThatThrownBy(() -> read(row -> row % 2 == 0 ? "red" : "", "label=size", ZERO))
        .hasMessageContaining("has no numbers");
    assertThatThrownBy(() -> read(dollars(""), ZERO.replace("zero", "1")))
        .hasMessageContaining("zero or unknown");
  }

  @Test
  void aModelThatSawWrittenZerosAndGapsReadsADashAsZero() throws IOException {
    TablePreparation table = table(read(row -> row % 4 == 0 ? "" : "$" + row % 37, "label=size"));

    assertThat(predicted(table, "$ -"))
        .isEqualTo(predicted(table, 0))
        .isNotEqualTo(predicted(table, ""));
  }

  @Test
  void aStoredModelThatLearnedDashesAsGapsKeepsThem() {
    NumberInput stored =
        new NumberInput(
            "cost",
            NumericColumnFormat.DECIMAL_POINT,
            50,
            60,
            10,
            List.of(),
            "$50",
            List.of(DerivedInput.GAP),
            null);
    TablePreparation table =
        new TablePreparation(
            List.of(stored),
            List.of("cost", "kind"),
            true,
            "kind",
            null,
            List.of(),
            null,
            null,
            null);

    assertThat(predicted(table, "$-"))
        .isEqualTo(predicted(table, ""))
        .isNotEqualTo(predicted(table, 0));
  }

  @Test
  void aDashNeedsOneCurrencyAndNothingElse() {
    Random random = new Random(3);
    for (int i = 0; i < 2_000; i++) {
      String dash = any(random, "-", "–", "—", "−", "--", "-,--", "-.-");
      String blank = any(random, "", " ", "   ", "\u00A0");
      String money = any(random, "$", "€", "CHF", "Fr.", "zł", "R$", "円");
      String cell = random.nextBoolean() ? money + blank + dash : dash + blank + money;
      int at = random.nextInt(cell.length() + 1);
      String spoilt = cell.substring(0, at) + any(random, "5", "x", "%", "/") + cell.substring(at);

      assertThat(Dashes.hasCurrency(cell)).as(cell).isTrue();
      assertThat(List.of(spoilt, dash, money, "$" + dash + "$")).noneMatch(Dashes::hasCurrency);
    }
  }

  private static String any(Random random, String... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
