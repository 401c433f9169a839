package io.trainyard.desktop.shared.dataset;

import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.FileChoosers;
import io.trainyard.desktop.text.Translations;
import java.io.File;
import java.util.List;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.stage.FileChooser;

/** Asks for files or a folder, or takes the example, and opens it as new data. */
public record DataChooser(PageContext context) {
  private static final List<String> PATTERNS =
      Stream.of(
              "csv", "tsv", "txt", "data", "gz", "xlsx", "ods", "arff", "jsonl", "parquet", "ts",
              "zip", "npz", "py")
          .map(ending -> "*." + ending)
          .toList();

  public void pickFiles(Node owner) {
    Translations texts = context.texts();
    FileChooser chooser = FileChoosers.file(texts.get("datasets.pick"));
    List<String> patterns = Stream.concat(PATTERNS.stream(), Stream.of("*ubyte")).toList();
    chooser
        .getExtensionFilters()
        .addAll(
            new FileChooser.ExtensionFilter(texts.get("datasets.kinds"), patterns),
            new FileChooser.ExtensionFilter(texts.get("datasets.allFiles"), "*"));
    List<File> files = FileChoosers.openSeveral(chooser, owner.getScene().getWindow());
    if (files != null) {
      context.navigation().addData(files.stream().map(File::toPath).toList());
    }
  }

  void pickScript(Node owner) {
    FileChooser chooser = FileChoosers.file(context.texts().get("script.choose"));
    chooser.getExtensionFilters().add(new FileChooser.ExtensionFilter("Python", "*.py"));
    File file = FileChoosers.open(chooser, owner.getScene().getWindow());
    if (file != null) {
      context.navigation().addData(List.of(file.toPath()));
    }
  }

  public void pickFolder(Node owner) {
    File folder =
        FileChoosers.folder(context.texts().get("datasets.pick"), owner.getScene().getWindow());
    if (folder != null) {
      context.navigation().addData(List.of(folder.toPath()));
    }
  }

  void takeExampleTable() {
    context.run(
        context.texts().get("datasets.example.table"),
        progress -> ExampleTable.write(),
        file -> context.navigation().addData(List.of(file)));
  }
}
