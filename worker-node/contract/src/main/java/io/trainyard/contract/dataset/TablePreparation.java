package io.trainyard.contract.dataset;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How a row of a table becomes an item: the numbers of its inputs, one after the other, then a
 * number for the length of each text, then the texts.
 *
 * @param inputs the input columns, in the order of the table
 * @param columns names of all columns, in the order of the table; without a header their numbers,
 *     counted from 1
 * @param header whether the table named its columns
 * @param classColumn name of the column with the classes; null if it is not known
 * @param delimiter the character between the cells; null for a workbook, and in older preparations
 * @param texts the columns of sentences, which an item holds behind its numbers. They are not among
 *     the inputs
 * @param numberLabel set if the label is a number, which counts as one class with the name of its
 *     column
 * @param tagLabel set if the label is tags
 * @param labelUnit the unit or currency of a label that is a number; null if its cells had none,
 *     and in older preparations
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record TablePreparation(
    List<InputColumn> inputs,
    List<String> columns,
    boolean header,
    @Nullable String classColumn,
    @Nullable String delimiter,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<TextColumn> texts,
    @Nullable NumberLabel numberLabel,
    @Nullable TagLabel tagLabel,
    @Nullable String labelUnit)
    implements Preparation {
  public TablePreparation {
    inputs = List.copyOf(inputs);
    columns = List.copyOf(columns);
    // Older JSON lacks them.
    texts = texts == null ? List.of() : List.copyOf(texts);
  }

  /** How many numbers an item has. */
  public int itemSize() {
    return inputs.stream().mapToInt(InputColumn::size).sum() + texts.size();
  }

  /** Returns the names of all columns that the network uses: the inputs, then the texts. */
  public List<String> learnedColumns() {
    return Stream.concat(
            inputs.stream().map(InputColumn::name), texts.stream().map(TextColumn::name))
        .toList();
  }

  /** Returns whether the only input is one column of texts. */
  public boolean hasOnlyOneText() {
    return inputs.isEmpty() && texts.size() == 1;
  }

  /** A feature for each number of an item. */
  public List<Feature> features() {
    List<Feature> features = new ArrayList<>();
    inputs.forEach(input -> features.addAll(input.features()));
    texts.forEach(text -> features.add(text.lengthFeature()));
    return features;
  }

  @Override
  public Integer learnedColumnCount() {
    return learnedColumns().size();
  }

  @Override
  public boolean leavesOut(String column) {
    return !column.equals(classColumn) && !learnedColumns().contains(column);
  }

  @Override
  public FolderUse folderUse() {
    return hasOnlyOneText() ? FolderUse.ITEM_FILES : FolderUse.NONE;
  }

  @Override
  public Optional<TablePreparation> textFileTable() {
    return hasOnlyOneText() ? Optional.of(this) : Optional.empty();
  }

  @Override
  public List<String> namingColumns(List<String> answered) {
    // The class, the texts, then what the model does not use, such as names and ids.
    List<String> used = inputs.stream().map(InputColumn::name).toList();
    return Stream.of(
            Stream.ofNullable(classColumn),
            texts.stream().map(TextColumn::name),
            answered.stream().filter(name -> !used.contains(name)))
        .flatMap(names -> names)
        .filter(answered::contains)
        .distinct()
        .toList();
  }

  @Override
  public Optional<TablePreparation> tableWithCategories() {
    return Optional.of(this)
        .filter(table -> inputs.stream().anyMatch(InputColumn.CategoryInput.class::isInstance));
  }

  public TablePreparation withInputs(List<InputColumn> others) {
    return new TablePreparation(
        others, columns, header, classColumn, delimiter, texts, numberLabel, tagLabel, labelUnit);
  }

  @Override
  public Preparation withNumberLabel(NumberLabel scale) {
    return new TablePreparation(
        inputs, columns, header, classColumn, delimiter, texts, scale, tagLabel, labelUnit);
  }
}
