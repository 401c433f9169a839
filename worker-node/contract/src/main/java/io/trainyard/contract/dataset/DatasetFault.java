package io.trainyard.contract.dataset;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.internal.text.ItemSentences;
import org.jspecify.annotations.Nullable;

/**
 * An invalid item of an upload, and why it is invalid.
 *
 * @param file the file, or the entry of an archive
 * @param line line of a table, counted from 1
 * @param column name of the table's column, or its number counted from 1
 * @param why the end of a sentence, such as {@code is "abc", which is no number}
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record DatasetFault(String file, @Nullable Long line, @Nullable String column, String why) {

  /** A fault in a table: in a cell or, if {@code column} is null, in the whole line. */
  public static DatasetFault ofLine(String file, long line, @Nullable String column, String why) {
    return new DatasetFault(file, line, column, why);
  }

  /** A fault of a picture file. */
  public static DatasetFault ofFile(String file, String why) {
    return new DatasetFault(file, null, null, why);
  }

  /** The place and the reason, as one readable text. */
  public String words() {
    return place() + " " + why;
  }

  /** The place of the fault as readable text. */
  public String place() {
    return ItemSentences.PLAIN.place(file, line, column);
  }
}
