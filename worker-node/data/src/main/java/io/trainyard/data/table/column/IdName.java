package io.trainyard.data.table.column;

import java.util.List;
import java.util.regex.Pattern;

/** What the name of a column says about ids in its cells. */
public enum IdName {
  /** Ids of people, animals or devices, such as {@code patient_id}. */
  ID_OF_INDIVIDUAL,
  /** The id of an individual, such as {@code subject}, which can also have words. */
  INDIVIDUAL,
  /** Another id, such as {@code store_id}, which can also be a category. */
  ID,
  OTHER;

  private static final String INDIVIDUALS =
      "(patient|subject|participant|person|individual|respondent|user|customer|client|member|student"
          + "|employee|speaker|writer|player|donor|animal|household|account|session|device"
          + "|patienten|proband|probanden|teilnehmer|kunde|kunden|paciente|cliente)";
  private static final Pattern WITH_ID =
      Pattern.compile(
          ".*" + INDIVIDUALS + "(id|uuid|no|nr|nbr|num|number|nummer|code|key)|id" + INDIVIDUALS);
  private static final Pattern ALONE = Pattern.compile(INDIVIDUALS + "(name)?");

  public static IdName of(String name) {
    List<String> words = UninformativeColumns.words(name);
    String letters = String.join("", words);
    if (WITH_ID.matcher(letters).matches()) {
      return ID_OF_INDIVIDUAL;
    }
    if (ALONE.matcher(letters).matches()) {
      return INDIVIDUAL;
    }
    // Words such as index also end the names of measurements.
    return words.stream().anyMatch(word -> word.matches("(uu|gu)?id")) ? ID : OTHER;
  }
}
