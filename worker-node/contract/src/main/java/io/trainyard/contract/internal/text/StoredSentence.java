package io.trainyard.contract.internal.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A sentence of the catalogue that is stored as English text without its code. This class writes
 * it, and is the only one that reads the arguments back.
 */
public final class StoredSentence {
  /** Longer sentences, which no import makes, would take long to compare. */
  private static final int MAX_LENGTH = 2_000;

  private static final Pattern ARGUMENT = Pattern.compile("\\{(\\d)(,number)?}");

  private final String template;
  private final List<MatchResult> arguments;
  private final Pattern pattern;

  public StoredSentence(String key) {
    template = Sentences.PLAIN.template(key);
    arguments = ARGUMENT.matcher(template).results().toList();
    // The template is quoted, and each argument interrupts the quotation.
    String expression =
        ARGUMENT
            .matcher(Pattern.quote(template))
            .replaceAll(match ->
                Matcher.quoteReplacement(isNumber(match) ? "\\E(\\d{1,18})\\Q" : "\\E(.+?)\\Q"));
    pattern = Pattern.compile(expression, Pattern.DOTALL);
  }

  /** Unlike {@link Sentences#get}, it does not group digits: readers expect 1000. */
  public String fill(Object... values) {
    return ARGUMENT
        .matcher(template)
        .replaceAll(match ->
            Matcher.quoteReplacement(String.valueOf(values[Integer.parseInt(match.group(1))])));
  }

  /** The whole numbers and texts in the order of the sentence; empty if it is another one. */
  public Optional<List<Object>> read(String sentence) {
    Matcher match = pattern.matcher(sentence);
    if (sentence.length() > MAX_LENGTH || !match.matches()) {
      return Optional.empty();
    }
    List<Object> values = new ArrayList<>();
    for (MatchResult argument : arguments) {
      String value = match.group(values.size() + 1);
      values.add(isNumber(argument) ? Long.valueOf(value) : value);
    }
    return Optional.of(values);
  }

  /** This sentence, if a text contains it. */
  public Optional<String> in(String text) {
    Matcher match = pattern.matcher(text);
    return text.length() <= MAX_LENGTH && match.find()
        ? Optional.of(match.group())
        : Optional.empty();
  }

  private static boolean isNumber(MatchResult argument) {
    return argument.group(2) != null;
  }
}
