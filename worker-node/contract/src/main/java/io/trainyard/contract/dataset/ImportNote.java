package io.trainyard.contract.dataset;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What people should know about an import, as English sentences. Datasets and REST answers contain
 * the sentence; programs in another language find the note and its values in it.
 */
public enum ImportNote {
  DAMAGED_LETTERS("%s has damaged letters, which became \uFFFD."),
  OTHER_ENCODING("%s is not in UTF-8 and was read as %s. If letters are wrong, save it in UTF-8."),
  ONE_SHEET("Of the %d sheets of %s, only %s was read."),
  COLUMNS_UNREAD("Columns with lists, maps or binary data were left out: %s."),
  COLUMNS_OF_SOME_PARTS("Columns that some Parquet files lack have gaps in their rows: %s."),
  EMPTY_PARTS("Parquet files of 0 bytes were left out: %s."),
  EMPTY_COLUMN(
      "Column %d is empty. If two tables stand side by side, save each in a file of its own."),
  ROW_WITHOUT_CLASS("One row has no class and was left out."),
  ROWS_WITHOUT_CLASS("%d rows have no class and were left out."),
  WILD_LABEL("Column %s has %s, far outside the usual %s to %s. Is it a mistake?"),
  ROWS_WITHOUT_NUMBER("Rows without a number in column %s were left out: %d."),
  NUMBERS_AS_CLASSES(
      "The numbers in column %s were read as classes. If they are a quantity, predict a number (--predict number)."),
  LABEL_GUESSED(
      "Column %s was taken for the label. To predict %s instead, name it as the label (--label)."),
  NUMBERS_FROM_TABLE("Column %s of the table %s gives the numbers."),
  CLASSES_MERGED("Classes %s were merged."),
  LINE_SKIPPED("One line that does not belong to the table was skipped."),
  LINES_SKIPPED("%d lines that do not belong to the table were skipped."),
  COLUMNS_LEFT_OUT("Columns left out: %s."),
  SAME_CLASSES(
      "In column %s, %s differ from other classes only in their spelling and count as the same."),
  READ_AS("In column %s, %s was read as %s."),
  GAP_NUMBER("In column %s, %s is far from all other numbers and counts as a gap, %d times."),
  GAP_TEXTS("In column %s, %s count as gaps among the numbers."),

  CLASSES_ONLY_TESTED("Classes %s occur only in the test set."),
  CLASS_WITH_ONE_ITEM("Class %s has only one item, which cannot be both learned and tested."),
  CLASSES_WITH_ONE_ITEM("Classes %s have only one item, which cannot be both learned and tested."),
  RARE_CLASS(
      "Class %s has only %d of %d training items: add more, or the model may never answer with"
          + " them."),
  RARE_CLASSES(
      "Classes %s have less than a tenth of the items of the largest class: add more, or the model"
          + " may never answer with them."),
  SIMILAR_CLASSES(
      "Classes %s differ only in letter case or a final period. To make them one, add the data again and merge such classes (--merge-classes)."),
  LABELS_ONLY_TESTED("Labels %s occur only in the test set."),
  LABELS_UNUSED("Labels %s are unused: no item has them."),
  FAULTY_ITEMS("%d of %d items were faulty and left out. The first: %s."),

  PICTURES_SCALED(
      "%d of %d pictures were scaled to %s and keep their proportions (resize changes the size)."),
  CLASSES_FROM_TABLE("The table %s gives the classes."),
  CLASSES_FROM_NAMES("The names of the pictures give the classes."),
  DEEPER_FOLDERS(
      "Pictures in deeper folders, such as %s, have the class of the folder above. To make those folders the classes, set the label to %d (--label)."),
  NAMES_ENCODING(
      "The names in %s are not in UTF-8 and were read as %s. If letters are wrong, add the unpacked folder."),
  DEEP_PICTURES(
      "The pictures use only %d of their 16 bits, so values up to %d are spread from black to white, also in predictions."),
  OTHER_FILE("1 file that is no picture was left out: %s."),
  OTHER_FILES("%d files that are no pictures were left out, such as %s."),
  PICTURE_WITHOUT_CLASS("1 picture without a class was left out: %s."),
  PICTURES_WITHOUT_CLASS("%d pictures without a class were left out, such as %s."),

  TEXTS_CUT("In column %s, %d of %d texts were cut to their first %d bytes."),
  TEXTS_EMPTY("In column %s, %d of %d texts are empty."),
  FILES_WITHOUT_TEXT(
      "Files that are no .txt files in the folder of a class were left out: %d, such as %s."),
  EQUAL_ITEMS(
      "%d of %d items repeat another one, such as %s and %s. Equal items stay in one split, so that none is both learned and tested (--split random separates them)."),
  EQUAL_ITEMS_APART(
      "%d of %d items repeat another one, such as %s and %s. They can be both learned and tested, which flatters the score. Without --split random, they stay together."),
  FEW_DIFFERENT_ITEMS(
      "%d of %d items repeat another one, such as %s and %s. Too few differ to test on new ones, so the score says little. Add other items."),
  EQUAL_ITEMS_OTHER_CLASS(
      "%d of %d items equal one of another class, such as %s and %s. If that is a mistake, correct or remove them."),
  EQUAL_ITEMS_TESTED(
      "%d of %d test items equal a training item, such as %s and %s, which flatters the score. Remove them, or add all data without a test set."),
  LABEL_GIVEN_AWAY(
      "Column %s alone gives the label away: for example, %s goes with %s. If it is not known at the time of a prediction, leave it out (--column %s)."),
  IDS_GROUPED(
      "Column %s repeats ids, such as %s. The rows of an id stay in one split, so that the test shows how well new ids are predicted (--group none treats it like other columns)."),
  IDS_APART(
      "Column %s repeats values such as %s, which can be both learned and tested. If the model is meant for new ones, keep their rows together (--group %s)."),
  IDS_TESTED(
      "%d of %d test rows have an id in column %s that training rows have, too, such as %s. If the model is meant for new ids, add all rows without a test set."),
  ORDERED_IN_TIME(
      "The rows are ordered by column %s, from %s to %s. If the model is to predict the future, test it on the latest rows (--split time)."),
  SPLIT_BY_COLUMN("The rows are split by time, and column %s says which are the latest."),
  SPLIT_BY_ORDER("The rows are split by time, and the last ones of the table count as the latest."),
  TOO_MANY_TO_COMPARE("With more than %d items, equal ones and repeated ids are not looked for."),
  READ_AS_RECORDINGS(
      "The rows were read as recordings over time (--as table treats each row alone)."),
  LOOKS_LIKE_RECORDINGS(
      "Each row looks like a recording over time. If it is one, read it as such (--as series)."),
  FILES_NOT_READ("Files beside the recordings were left out: %d, such as %s."),
  SENSORS_JOINED(
      "The files %s of each recording were joined by their times (--no-join-files reads each file as a recording)."),
  SENSORS_RARE(
      "Sensors or channels that more than a tenth of the recordings lack were left out: %s."),
  SENSORS_NEEDED(
      "The model needs the sensors %s. Give the folder or zip file of a recording with all of them."),
  SENSOR_FILES_UNUSED("Files that give the recordings no channels were left out: %s."),
  FILES_APART(
      "Each file was read as a recording of its own. If files such as %s and %s are sensors of one recording, join them (--join-files)."),
  CLASSES_FROM_RECORDINGS(
      "The names of the recordings give the classes. For other classes, put the recordings into a folder for each."),
  COLUMNS_NO_CHANNELS("Columns that are no part of the recordings were left out: %s."),
  STEPS_SKIPPED("Rows of %s without a time or with another number of cells were skipped: %d."),
  TIMES_SORTED("Rows were out of order and were sorted by their time."),
  TIMES_REPEATED("Some times of a recording are repeated; the first row of each was read."),
  TIMES_COARSE("Many rows share a time, so they count as even steps in the order of the file."),
  TIMES_RESTART(
      "The time starts again several times, so the rows keep the order of the file. If they are several recordings, name the column that tells them apart (--id-column)."),
  GAPS_INTERPOLATED("Missing values were interpolated from their neighbours: %d."),
  RECORDINGS_STRETCHED("Recordings of %d to %d steps were brought to %d steps."),
  RECORDINGS_WITHOUT_LABEL("Recordings or windows without a label were left out: %d."),
  WINDOWS_CUT(
      "The log was cut into windows of %d rows, one every %d rows (--window, --stride). Windows that overlap stay in one split."),
  WINDOWS_ANSWERED("Each answer is for a window of %d rows, one every %d rows."),
  PERSONS_GROUPED(
      "The recordings are of %d individuals, such as %s. Those of each stay in one split, so that the test shows how well new ones are predicted (--group none separates them)."),
  PERSONS_TESTED(
      "%d of %d test recordings are of individuals that training recordings are of, too. If the model is meant for new ones, add all recordings without a test set."),
  /** This and the following are reasons to leave out a column. */
  COLUMN_EMPTY("It has no values."),
  COLUMN_CONSTANT("It has one value only."),
  COLUMN_COUNTS_ROWS("It counts the rows."),
  COLUMN_LIKE_ID("It has another number in each row, like an id."),
  COLUMN_GROUPS("It says which rows belong together."),
  COLUMN_LONG_TEXTS("It has long texts, or more than %d different ones."),
  COLUMN_DIFFERENT_TEXTS("It has %d different texts in %d rows."),

  /** This and the following say why an item is invalid, after its place. */
  CELL_FILLED("Column %s has no value; %s is used instead."),
  CELL_UNREADABLE("Column %s has \"%s\" instead of %s; %s is used instead."),
  CELL_UNKNOWN("Column %s has \"%s\", which the training data did not have."),
  CELL_WITHOUT_TEXT("Column %s has no text."),
  CELL_TEXT_CUT("Of a long text in column %s, only the first %d bytes are read."),
  FAULT_CELLS("has %d cells instead of %d"),
  FAULT_CLASS_NAME("is no name of a class"),
  FAULT_EMPTY("is empty"),
  FAULT_FEW_STEPS("has %d steps, but a recording needs at least %d"),
  FAULT_MANY_STEPS(
      "has more than the limit of %d steps: shorten it, or cut it into windows (--window)"),
  FAULT_CHANNEL("has no values for the channel %s"),
  FAULT_NO_SENSOR("has no file with the values of a sensor"),
  FAULT_SENSOR_TIMES(
      "has times for the sensor %s that do not fit those of the others (--no-join-files reads each file alone)"),
  FAULT_SENSOR_VALUES(
      "has more than the limit of %d values: shorten it, or leave sensors out (--column)"),
  FAULT_LABELS("begins a recording with several labels"),
  FAULT_NO_TEXT("is no text file"),
  FAULT_NO_PICTURE("is not a PNG, JPEG, HEIC, AVIF, WebP, GIF, BMP or TIFF picture"),
  /** Only older masters say this. */
  FAULT_HEIC("is a HEIC picture: open it in an image editor and export it as JPEG or PNG"),
  FAULT_NO_CONVERTER(
      "is a HEIC or AVIF picture and needs a converter on the master's computer: run `%s` there"),
  FAULT_CUT_OFF("is cut off or damaged"),
  FAULT_UNDECODABLE("is damaged or in a variant that cannot be decoded"),
  FAULT_PIXELS("has %d x %d pixels, but 1 to %d in all are allowed; scale it down");

  /** Longer sentences, which no import makes, would take long to compare. */
  private static final int MAX_LENGTH = 2_000;

  private final String template;
  private final Pattern pattern;

  ImportNote(String template) {
    this.template = template;
    this.pattern = pattern(template);
  }

  /**
   * A note that was found in a sentence.
   *
   * @param values whole numbers and texts, in the order of the sentence
   */
  public record Found(ImportNote note, List<Object> values) {
    public Found {
      values = List.copyOf(values);
    }
  }

  /** The sentence with these values. */
  public String sentence(Object... values) {
    return String.format(Locale.ROOT, template, values);
  }

  /** The sentence of this note, if a text contains it. */
  public Optional<String> in(String text) {
    Matcher match = pattern.matcher(text);
    return text.length() <= MAX_LENGTH && match.find()
        ? Optional.of(match.group())
        : Optional.empty();
  }

  /** Finds the note that a sentence states; empty if it is none of these. */
  public static Optional<Found> find(String sentence) {
    return sentence.length() > MAX_LENGTH
        ? Optional.empty()
        : Arrays.stream(values()).flatMap(note -> note.match(sentence).stream()).findFirst();
  }

  private Optional<Found> match(String sentence) {
    Matcher match = pattern.matcher(sentence);
    if (!match.matches()) {
      return Optional.empty();
    }
    List<Object> values = new ArrayList<>();
    Matcher places = places(template);
    for (int i = 1; places.find(); i++) {
      String value = match.group(i);
      values.add(places.group().equals("%d") ? Long.valueOf(value) : value);
    }
    return Optional.of(new Found(this, values));
  }

  private static Pattern pattern(String template) {
    StringBuilder expression = new StringBuilder();
    Matcher places = places(template);
    int end = 0;
    while (places.find()) {
      expression
          .append(Pattern.quote(template.substring(end, places.start())))
          .append(places.group().equals("%d") ? "(\\d{1,18})" : "(.+?)");
      end = places.end();
    }
    return Pattern.compile(expression + Pattern.quote(template.substring(end)), Pattern.DOTALL);
  }

  private static Matcher places(String template) {
    return Pattern.compile("%[ds]").matcher(template);
  }
}
