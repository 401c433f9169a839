package io.trainyard.data.extension.forecast.reshape;

import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.data.table.ProfiledTable;
import io.trainyard.data.table.TableHead;
import io.trainyard.data.table.file.TableText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Brings a table nearer to having a row for each series and time, with that time in one cell.
 *
 * @param rows what a row becomes
 * @param options the form fields with which the result is read; an empty value removes one
 * @param note tells the user about the guess
 */
record TableReshape(
    List<String> names,
    Function<List<String>, List<List<String>>> rows,
    Map<String, String> options,
    DataWarning note) {

  /** The caller closes the result, which deletes its file. */
  ProfiledTable applyTo(TableHead head, boolean onlyHead, Path folder) throws IOException {
    return head.table()
        .rewritten(
            folder,
            out -> {
              out.add(names);
              if (onlyHead) {
                write(head.rows(), out);
              } else {
                head.table().forEach(cells -> write(List.of(cells), out));
              }
            });
  }

  private void write(List<List<String>> given, TableText.Rows out) throws IOException {
    for (List<String> cells : given.stream().map(rows).flatMap(List::stream).toList()) {
      out.add(cells);
    }
  }

  UploadOptions applyTo(UploadOptions given) {
    return given.with(options);
  }
}
