package io.trainyard.data.table.file;

/**
 * How the text of a table is split into cells.
 *
 * @param delimiter the character between two cells; a blank stands for any number of blanks and
 *     tabs
 * @param quotes whether cells may stand in double quotes
 */
record CsvDialect(char delimiter, boolean quotes) {
  boolean blanks() {
    return delimiter == ' ';
  }
}
