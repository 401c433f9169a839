package io.trainyard.desktop.page.datasets.preview;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import java.util.Set;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;

/** Lets the user read an upload again in another encoding, beside a warning about its letters. */
final class EncodingChoice extends MenuButton {
  private static final Set<ImportNote> NOTES =
      Set.of(ImportNote.READ_IN_ENCODING, ImportNote.DAMAGED_LETTERS);

  /** The usual ones. The options of the next upload take any name. */
  private static final List<String> ENCODINGS =
      List.of(
          "UTF-8",
          "windows-1252",
          "windows-1250",
          "windows-1251",
          "windows-1253",
          "windows-1254",
          "windows-1255",
          "windows-1256",
          "windows-1257",
          "windows-874",
          "windows-932",
          "windows-949",
          "windows-950",
          "GB18030",
          "IBM850",
          "MacRoman");

  EncodingChoice(UploadPreviewViewModel viewModel, Translations texts) {
    super(texts.get("datasets.otherEncoding"));
    setId("other-encoding");
    setMinWidth(USE_PREF_SIZE);
    disableProperty().bind(viewModel.saving());
    for (String encoding : ENCODINGS) {
      MenuItem item =
          new MenuItem(texts.get("datasets.encoding." + encoding) + " (" + encoding + ")");
      item.setOnAction(event -> viewModel.readAs(encoding));
      getItems().add(item);
    }
  }

  static boolean helpsWith(String warning) {
    return ImportNote.find(warning).filter(found -> NOTES.contains(found.note())).isPresent();
  }
}
