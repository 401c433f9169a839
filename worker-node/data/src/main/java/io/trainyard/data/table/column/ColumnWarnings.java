package io.trainyard.data.table.column;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.NumericColumnFormat;
import io.trainyard.data.table.cell.CellKind;
import io.trainyard.data.table.cell.CellParser;
import io.trainyard.data.table.cell.Dashes;
import io.trainyard.data.table.cell.ValueText;
import io.trainyard.data.tags.TagSurvey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

public final class ColumnWarnings {
  private static final int WORDS_NAMED = 3;

  private final TableColumn column;
  private final ColumnProfile profile;
  private final List<String> sentences = new ArrayList<>();

  private ColumnWarnings(TableColumn column) {
    this.column = column;
    this.profile = column.profile();
  }

  /**
   * Returns one sentence for each decision that may surprise.
   *
   * @param decimalsClear whether it is known what 1.234 means in this table
   */
  public static List<String> of(TableColumn column, boolean decimalsClear) {
    ColumnWarnings warnings = new ColumnWarnings(column);
    if (column.syntax() == null) {
      warnings.addSpellings();
    } else if (column.use() != ColumnUse.LEFT_OUT) {
      warnings.addMeaning(decimalsClear);
      warnings.addConverted();
      warnings.addGaps();
      warnings.addCodes();
    }
    return warnings.sentences;
  }

  /** Names the other reading of a label that was detected, if there is a likely one. */
  public static List<String> ofLabel(
      List<TableColumn> columns, TableColumn label, boolean guessed) {
    TagSurvey tags = new TagSurvey(label.name(), label.profile().someTexts(), null);
    if (!label.isNumberLabel() && tags.looksLikeTags()) {
      return List.of(tags.offer());
    }
    if (!label.isNumberLabel() && NumberLabelDetection.mayBeQuantity(label)) {
      return List.of(ImportNote.NUMBERS_AS_CLASSES.sentence(label.name()));
    }
    if (label.isNumberLabel() && NumberLabelDetection.isNumberByCounts(label)) {
      return List.of(ImportNote.NUMBERS_AS_QUANTITY.sentence(label.name()));
    }
    return columns.stream()
        .filter(column -> guessed && !ClassColumn.hasClassName(label))
        .filter(NumberLabelDetection::isNamedQuantity)
        .limit(1)
        .map(other -> ImportNote.LABEL_GUESSED.sentence(label.name(), other.name()))
        .toList();
  }

  /**
   * Says what a date such as 3/4/2026 of another table was taken for, if its column leaves the
   * order open.
   */
  public static List<String> ofDateOrder(
      ColumnProfile profile, int index, String name, NumericColumnFormat syntax) {
    ColumnWarnings warnings =
        new ColumnWarnings(
            new TableColumn(index, name, ColumnUse.DATE, syntax, null, List.of(), profile, false));
    warnings.addMeaning(/* decimalsClear= */ true);
    return warnings.sentences;
  }

  private void addCodes() {
    if (column.use() == ColumnUse.NUMBER
        && profile.isRecounted()
        && CodeDetection.hasNumericCodes(column)
        && column.range().isWhole()) {
      sentences.add(ImportNote.CODES_AS_NUMBERS.sentence(column.name()));
    }
  }

  private void addSpellings() {
    if (column.use() == ColumnUse.CLASS && !profile.words().otherSpellings().isEmpty()) {
      sentences.add(
          ImportNote.SAME_CLASSES.sentence(
              column.name(), named(List.copyOf(profile.words().otherSpellings()))));
    }
  }

  /**
   * Says which of two possible meanings was taken, if the cells leave it open. Among decimal
   * commas, a column in which each comma stands before three digits may have thousands marks
   * instead.
   */
  private void addMeaning(boolean decimalsClear) {
    NumericColumnFormat syntax = column.syntax();
    boolean date =
        syntax == NumericColumnFormat.DATE_DAY_FIRST
            || syntax == NumericColumnFormat.DATE_MONTH_FIRST;
    TwoReadings readings = date ? profile.dates() : profile.numbers();
    if (syntax != null
        && (date || !decimalsClear || syntax == NumericColumnFormat.DECIMAL_COMMA)
        && readings.evidence() == 0
        && readings.isAmbiguous()) {
      findAmbiguous(syntax)
          .map(text ->
              ImportNote.READ_AS.sentence(
                  column.name(), text, ValueText.of(CellParser.of(syntax).parse(text), syntax)))
          .ifPresent(sentences::add);
    }
  }

  private Optional<String> findAmbiguous(NumericColumnFormat syntax) {
    CellParser other =
        CellParser.of(
            switch (syntax) {
              case DECIMAL_POINT -> NumericColumnFormat.DECIMAL_COMMA;
              case DECIMAL_COMMA -> NumericColumnFormat.DECIMAL_POINT;
              case DATE_DAY_FIRST -> NumericColumnFormat.DATE_MONTH_FIRST;
              default -> NumericColumnFormat.DATE_DAY_FIRST;
            });
    CellParser taken = CellParser.of(syntax);
    return profile.someTexts().stream()
        .filter(text -> taken.parse(text) != other.parse(text))
        .findFirst();
  }

  private void addConverted() {
    if (profile.hasUnit() && column.syntax() != null) {
      CellParser written = CellParser.of(column.syntax());
      CellParser converted = column.unit().converting(written);
      profile.someTexts().stream()
          .filter(text -> Math.abs(converted.parse(text) - written.parse(text)) > 0)
          .limit(1)
          .forEach(text ->
              sentences.add(
                  ImportNote.READ_AS.sentence(
                      column.name(),
                      text,
                      Words.number(converted.parse(text), 4) + " " + column.unit().sign())));
    }
  }

  private void addGaps() {
    column
        .gapNumbers()
        .forEach(number ->
            sentences.add(
                ImportNote.GAP_NUMBER.sentence(
                    column.name(), ValueText.of(number, null), column.range().countOf(number))));
    NumericColumnFormat syntax = column.syntax();
    if (syntax != null && syntax != NumericColumnFormat.YES_NO) {
      CellParser parser = Dashes.asZero(column.zeros(), CellParser.of(syntax));
      List<String> odd =
          profile.someTexts().stream()
              .filter(text -> CellKind.of(text) != CellKind.GAP && !column.unit().refuses(text))
              .filter(text -> Double.isNaN(parser.parse(text)))
              .toList();
      if (!odd.isEmpty()) {
        sentences.add(ImportNote.GAP_TEXTS.sentence(column.name(), named(odd)));
      }
    }
  }

  private static String named(List<String> words) {
    return Words.some(
        words.stream().map(word -> "\"" + Words.printable(word) + "\"").toList(), WORDS_NAMED);
  }
}
