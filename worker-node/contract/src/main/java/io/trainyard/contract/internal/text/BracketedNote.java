package io.trainyard.contract.internal.text;

import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A note within another one: in brackets, in lower case and without its period, as in "id (it
 * counts the rows)". This class writes that form, and is the only one that reads it back.
 */
public final class BracketedNote {
  private static final Pattern CLAUSE = Pattern.compile("(?<=\\()\\p{Ll}[^()]+(?=\\))");

  private BracketedNote() {}

  /** The name, followed by the note on it. */
  public static String after(String name, String sentence) {
    return name + " (" + clause(sentence) + ")";
  }

  /**
   * Replaces each note in brackets.
   *
   * @param wording gets and gives a whole sentence; empty leaves the brackets as they are
   */
  public static String reword(String text, Function<String, Optional<String>> wording) {
    return CLAUSE
        .matcher(text)
        .replaceAll(match ->
            Matcher.quoteReplacement(
                wording
                    .apply(sentence(match.group()))
                    .map(BracketedNote::clause)
                    .orElse(match.group())));
  }

  private static String clause(String sentence) {
    return Character.toLowerCase(sentence.charAt(0)) + sentence.substring(1, sentence.length() - 1);
  }

  private static String sentence(String clause) {
    return Character.toUpperCase(clause.charAt(0)) + clause.substring(1) + ".";
  }
}
