package io.trainyard.data.table.format;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.data.staging.DatasetErrors;
import java.util.List;

/** Says which sheet of a spreadsheet was read, or that none was. */
final class SheetNotes {
  private SheetNotes() {}

  static List<String> of(String name, int sheets, String title) {
    return sheets == 1
        ? List.of()
        : List.of(ImportNote.ONE_SHEET.sentence(sheets, name, Words.printable(title)));
  }

  static RuntimeException noTable(String name) {
    return DatasetErrors.invalidFile(name + " has no sheet with a header and rows.")
        .withReason(ReasonCode.NO_ROWS, name);
  }
}
