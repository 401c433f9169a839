package io.trainyard.desktop.kind.table;

import io.trainyard.client.FileToClassify;
import io.trainyard.client.TextFiles;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.contract.model.ItemRequest;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.kind.ExampleRequest;
import io.trainyard.desktop.kind.FileButtons;
import io.trainyard.desktop.kind.GivenFiles;
import io.trainyard.desktop.kind.ItemInput;
import io.trainyard.desktop.kind.ModelItems;
import io.trainyard.desktop.kind.Questions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The rows that a model takes. If a row is one text and nothing else, so is a .txt file. */
public record TableItems(TablePreparation table) implements ModelItems {
  @Override
  public String hintKey() {
    return table.hasOnlyOneText() ? "models.takes.text" : "models.takes.row";
  }

  @Override
  public Optional<String> labelName() {
    return table.header() ? Optional.ofNullable(table.classColumn()) : Optional.empty();
  }

  @Override
  public boolean sameAs(ModelItems other) {
    return other instanceof TableItems rows
        && rows.table.hasOnlyOneText() == table.hasOnlyOneText()
        && rows.table.learnedColumns().equals(table.learnedColumns());
  }

  @Override
  public boolean startsWithRow() {
    return true;
  }

  @Override
  public Parts parts() {
    return table.texts().isEmpty() ? Parts.NONE : Parts.WORDS;
  }

  @Override
  public ExampleRequest exampleRequest() {
    Map<String, String> row = new LinkedHashMap<>();
    table.inputs().forEach(input -> row.put(input.name(), input.example()));
    table.texts().forEach(text -> row.put(text.name(), text.example()));
    return new ExampleRequest(false, "application/json", Json.text(ItemRequest.ofRow(row)));
  }

  @Override
  public ItemInput newInput(PageContext context, FileButtons files, Questions questions) {
    RowForm form =
        new RowForm(
            context.texts(), cells -> questions.askItem(ItemRequest.ofRow(cells)), files.file());
    form.show(table);
    return form;
  }

  @Override
  public GivenFiles recognise(List<Path> given) {
    List<FileToClassify> files =
        table.hasOnlyOneText() ? new TextFiles(table).of(given) : withoutFolders(given);
    if (files.size() == 1 && files.get(0).kind() == FileToClassify.Kind.TABLE) {
      return new GivenFiles.Whole(files.get(0).path());
    }
    List<Path> items = GivenFiles.paths(files, FileToClassify.Kind.PICTURE);
    return table.hasOnlyOneText() && TextFiles.areAmong(items)
        ? new GivenFiles.Items(items, false)
        : new GivenFiles.Unfit();
  }

  /** Pictures in a folder do not matter: they are no table. */
  private static List<FileToClassify> withoutFolders(List<Path> given) {
    boolean hasFolder =
        given.stream()
            .anyMatch(path -> Files.isDirectory(path) && !FileToClassify.isFolderOfParts(path));
    return hasFolder ? List.of() : FileToClassify.of(given);
  }
}
