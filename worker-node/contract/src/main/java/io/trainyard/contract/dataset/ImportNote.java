package io.trainyard.contract.dataset;

import io.trainyard.contract.internal.text.StoredSentence;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * What people should know about an import, as English sentences. Datasets and REST answers contain
 * the sentence; programs in another language find the note and its values in it. The texts are the
 * keys {@code note.NAME} of {@code sentences.properties}.
 */
public enum ImportNote {
  DAMAGED_LETTERS,
  OTHER_ENCODING,
  ONE_SHEET,
  COLUMNS_UNREAD,
  COLUMNS_OF_SOME_PARTS,
  EMPTY_PARTS,
  EMPTY_COLUMN,
  ROW_WITHOUT_CLASS,
  ROWS_WITHOUT_CLASS,
  WILD_LABEL,
  ROWS_WITHOUT_NUMBER,
  NUMBERS_AS_CLASSES,
  NUMBERS_AS_QUANTITY,
  LABEL_GUESSED,
  NUMBERS_FROM_TABLE,
  TAGS_AGREE,
  FILES_LISTED_TWICE,
  LOOKS_LIKE_TAGS,
  RARE_TAGS,
  NUMBERS_AS_CODES,
  ROWS_FROM_TABLE,
  CLASSES_FROM_TEXT_NAMES,
  LABELS_IN_COLUMNS,
  TAGS_IN_ROWS,
  TAGS_BY_PLACE,
  TAGS_NOT_SPLIT,
  TAGS_BY_BLANKS,
  TAGS_FROM_TABLE,
  CLASSES_MERGED,
  LINE_SKIPPED,
  LINES_SKIPPED,
  COLUMNS_LEFT_OUT,
  SAME_CLASSES,
  READ_AS,
  GAP_NUMBER,
  GAP_TEXTS,
  VALUES_RARE,
  VALUES_COUNTLESS,
  CODES_AS_NUMBERS,
  READ_AS_LISTS,
  READ_AS_PARTS,

  CLASSES_ONLY_TESTED,
  CLASS_WITH_ONE_ITEM,
  CLASSES_WITH_ONE_ITEM,
  RARE_CLASS,
  RARE_CLASSES,
  SIMILAR_CLASSES,
  LABELS_ONLY_TESTED,
  LABELS_UNUSED,
  FAULTY_ITEMS,

  PICTURES_SCALED,
  CLASSES_FROM_TABLE,
  TABLE_NOT_READ,
  FOLDERS_NOT_TABLE,
  BOXES_NOT_LEARNED,
  CLASSES_FROM_NAMES,
  DEEPER_FOLDERS,
  NAMES_ENCODING,
  DEEP_PICTURES,
  CLASSES_FROM_ARRAY,
  NUMBERS_FROM_ARRAY,
  ARRAYS_SCALED,
  ARRAYS_UNUSED,
  OTHER_FILE,
  OTHER_FILES,
  PICTURE_WITHOUT_CLASS,
  PICTURES_WITHOUT_CLASS,

  TEXTS_CUT,
  TEXTS_EMPTY,
  FILES_WITHOUT_TEXT,
  EQUAL_ITEMS,
  EQUAL_ITEMS_APART,
  FEW_DIFFERENT_ITEMS,
  EQUAL_ITEMS_OTHER_CLASS,
  EQUAL_ITEMS_TESTED,
  NEAR_COPIES,
  NEAR_COPIES_APART,
  NEAR_COPIES_TESTED,
  LABEL_GIVEN_AWAY,
  LABEL_DETERMINED,
  IDS_GROUPED,
  IDS_APART,
  IDS_TESTED,
  ORDERED_IN_TIME,
  SPLIT_BY_COLUMN,
  SPLIT_BY_ORDER,
  TOO_MANY_TO_COMPARE,
  READ_AS_RECORDINGS,
  LOOKS_LIKE_RECORDINGS,
  READ_AS_PICTURES,
  LOOKS_LIKE_PICTURES,
  SPLITS_FROM_COLUMN,
  SPLITS_FROM_FILES,
  COLUMNS_BESIDE_PICTURES,
  FILES_NOT_READ,
  SENSORS_JOINED,
  SENSORS_RARE,
  SENSORS_NEEDED,
  SENSOR_FILES_UNUSED,
  FILES_APART,
  CLASSES_FROM_RECORDINGS,
  COLUMNS_NO_CHANNELS,
  STEPS_SKIPPED,
  TIMES_SORTED,
  TIMES_REPEATED,
  TIMES_COARSE,
  TIMES_RESTART,
  GAPS_INTERPOLATED,
  RECORDINGS_STRETCHED,
  RECORDINGS_WITHOUT_LABEL,
  WINDOWS_CUT,
  FORECAST_READ,
  FORECAST_SERIES,
  FORECAST_SUMS,
  FORECAST_MEANS,
  FORECAST_GAPS,
  FORECAST_UNKNOWN,
  FORECAST_ZEROS,
  FORECAST_LEVEL,
  FORECAST_UNFINISHED,
  FORECAST_BEGUN,
  FORECAST_UNEVEN,
  FORECAST_ENDED,
  FORECAST_SPECIAL_DAYS,
  FORECAST_ROWS_SKIPPED,
  FORECAST_KNOWN_INPUTS,
  FORECAST_PAST_INPUTS,
  FORECAST_PARTLY_TESTED,
  FORECAST_COLUMN_UNUSED,
  LOOKS_LIKE_FORECAST,
  FORECAST_PERIODS,
  FORECAST_SHORTEST_PERIODS,
  FORECAST_TIME_JOINED,
  FORECAST_TIMES_ACROSS,
  FORECAST_SERIES_ACROSS,
  FORECAST_ONE_OF_SERIES,
  FORECAST_PLAN,
  FORECAST_PLAN_UNUSED,
  FORECAST_WITHOUT_VALUES,
  FORECAST_FEW_VALUES,
  FORECAST_INPUTS_MISSING,
  FORECAST_REGIONS,
  FORECAST_NO_HOLIDAYS,
  FORECAST_HOLIDAYS,
  FORECAST_PERIOD_JOINED,
  FORECAST_ROWS_NEEDED,
  FORECAST_FAR_TIMES,
  WINDOWS_ANSWERED,
  CLASSES_FROM_CLIP_NAMES,
  FILE_NO_CLIP,
  FILES_NO_CLIPS,
  CLIP_WITHOUT_CLASS,
  CLIPS_WITHOUT_CLASS,
  DEEPER_CLIPS,
  CLIPS_IN_PIECES,
  CLIPS_CUT_OFF,
  CLIPS_SILENT,
  PIECES_APART,
  SPEAKERS_GROUPED,
  SPEAKERS_TESTED,
  SOUND_WINDOWS,
  LOUDEST_WINDOW,
  CLIP_SILENT,
  ADDED_CLASSES,
  ADDED_WITHOUT_LABEL,
  ADDED_COPIES_DIFFER,
  ADDED_IN_PART,
  ADDED_LEFT_OUT,
  ADDED_BEYOND_RANGE,
  CHANGES_PRESENT,
  CLIP_CUT_OFF,
  ITEM_UNFAMILIAR,
  ITEMS_UNFAMILIAR,
  PERSONS_GROUPED,
  PERSONS_TESTED,
  /** This and the following are reasons to leave out a column. */
  COLUMN_EMPTY,
  COLUMN_CONSTANT,
  COLUMN_COUNTS_ROWS,
  COLUMN_OF_LABELLING,
  COLUMN_LIKE_ID,
  COLUMN_GROUPS,
  /** Only older masters say this. */
  COLUMN_LONG_TEXTS,
  COLUMN_DIFFERENT_TEXTS,
  COLUMN_COUNTLESS_TEXTS,
  COLUMN_LONG_CELLS,
  COLUMN_MANY_IDS,
  COLUMN_NO_ROOM,

  /** This and the following say why an item is invalid, after its place. */
  CELL_FILLED,
  CELLS_FILLED,
  CELL_EMPTY,
  CELL_UNREADABLE,
  CELL_UNKNOWN,
  CELL_RARE,
  CELL_BEYOND_RANGE,
  CELL_FILLED_BEYOND_RANGE,
  CELL_OTHER_UNIT,
  DATES_SWAPPED,
  CELL_WITH_ZONE,
  CELL_WITHOUT_ZONE,
  CELL_WITHOUT_TEXT,
  CELL_TEXT_CUT,
  FAULT_CELLS,
  FAULT_CLASS_NAME,
  FAULT_EMPTY,
  FAULT_FEW_STEPS,
  FAULT_MANY_STEPS,
  FAULT_CHANNEL,
  FAULT_NO_SENSOR,
  FAULT_SENSOR_TIMES,
  FAULT_SENSOR_VALUES,
  FAULT_LABELS,
  FAULT_NO_TEXT,
  FAULT_NO_PICTURE,
  /** Only older masters say this. */
  FAULT_HEIC,
  FAULT_NO_CONVERTER,
  FAULT_CUT_OFF,
  FAULT_UNDECODABLE,
  FAULT_NO_SOUND,
  FAULT_NO_SOUND_CONVERTER,
  FAULT_SHORT_SOUND,
  FAULT_LONG_SOUND,
  FAULT_SAMPLES,
  FAULT_PIXEL_VALUE,
  FAULT_PIXEL_COUNT,
  FAULT_PIXELS;

  @SuppressWarnings(
      "ImmutableEnumChecker") // It is immutable, but contract has no annotation for that.
  private final StoredSentence english = new StoredSentence("note." + name());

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

  /** Whether the note only says how the data was handled, and names no loss and no doubt. */
  public boolean onlyInforms() {
    return switch (this) {
      case NUMBERS_FROM_TABLE,
          TAGS_AGREE,
          TAGS_FROM_TABLE,
          TAGS_BY_BLANKS,
          NUMBERS_AS_CODES,
          TAGS_BY_PLACE,
          TAGS_IN_ROWS,
          LABELS_IN_COLUMNS,
          CLASSES_FROM_TEXT_NAMES,
          ROWS_FROM_TABLE,
          VALUES_RARE,
          VALUES_COUNTLESS,
          READ_AS_LISTS,
          READ_AS_PARTS,
          PICTURES_SCALED,
          CLASSES_FROM_TABLE,
          CLASSES_FROM_NAMES,
          DEEP_PICTURES,
          CLASSES_FROM_ARRAY,
          NUMBERS_FROM_ARRAY,
          ARRAYS_SCALED,
          EQUAL_ITEMS,
          NEAR_COPIES,
          IDS_GROUPED,
          PERSONS_GROUPED,
          SPLIT_BY_COLUMN,
          SPLIT_BY_ORDER,
          READ_AS_RECORDINGS,
          READ_AS_PICTURES,
          SPLITS_FROM_COLUMN,
          SPLITS_FROM_FILES,
          SENSORS_JOINED,
          TIMES_SORTED,
          RECORDINGS_STRETCHED,
          WINDOWS_CUT,
          CLASSES_FROM_CLIP_NAMES,
          CLIPS_IN_PIECES,
          FORECAST_PERIODS,
          FORECAST_SHORTEST_PERIODS,
          FORECAST_TIME_JOINED,
          FORECAST_TIMES_ACROSS,
          FORECAST_SERIES_ACROSS,
          FORECAST_ONE_OF_SERIES,
          FORECAST_PLAN,
          SPEAKERS_GROUPED,
          FORECAST_READ,
          FORECAST_SERIES,
          FORECAST_SUMS,
          FORECAST_SPECIAL_DAYS,
          FORECAST_HOLIDAYS,
          FORECAST_REGIONS,
          FORECAST_PERIOD_JOINED,
          FORECAST_KNOWN_INPUTS,
          FORECAST_PAST_INPUTS ->
          true;
      default -> false;
    };
  }

  /** The same for a sentence; false if it states none of these notes. */
  public static boolean onlyInforms(String sentence) {
    return find(sentence).filter(found -> found.note().onlyInforms()).isPresent();
  }

  /** The sentence with these values. */
  public String sentence(Object... values) {
    return english.fill(values);
  }

  /** The sentence of this note, if a text contains it. */
  public Optional<String> in(String text) {
    return english.in(text);
  }

  /** Finds the note that a sentence states; empty if it is none of these. */
  public static Optional<Found> find(String sentence) {
    return Arrays.stream(values())
        .flatMap(note -> note.english.read(sentence).map(read -> new Found(note, read)).stream())
        .findFirst();
  }
}
