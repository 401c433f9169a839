package io.trainyard.contract.search;

import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.script.Secrets;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A command with placeholders such as {@code {lr}}. A value stays inside its word, and is never
 * read again, so it reaches the script as it is. Braces around anything else are ordinary text.
 */
public record CommandTemplate(List<String> words) {
  static final Pattern NAME = Pattern.compile("[A-Za-z_][\\w.-]{0,99}");
  private static final Pattern PLACEHOLDER = Pattern.compile("\\{(" + NAME + ")}");

  /** These read all of their arguments as code. */
  private static final Pattern WINDOWS_SHELL =
      Pattern.compile("(?is)(.*[/\\\\])?(cmd|powershell|pwsh)(\\.exe)?|.*\\.(bat|cmd)");

  /** These read one argument as code, after the option -c. */
  private static final Pattern INTERPRETER =
      Pattern.compile("(?is)(.*[/\\\\])?((ba|da|z|k|fi)?sh|py|python[\\d.]*)(\\.exe)?");

  public CommandTemplate {
    words = List.copyOf(words);
  }

  /** Returns the command of a trial. */
  public List<String> fill(Map<String, Object> values) {
    return words.stream().map(word -> fill(word, values)).toList();
  }

  private static String fill(String word, Map<String, Object> values) {
    return PLACEHOLDER
        .matcher(word)
        .replaceAll(found ->
            Matcher.quoteReplacement(text(values.getOrDefault(found.group(1), found.group()))));
  }

  /** A number has no exponent and no needless ".0", which not every parser of arguments reads. */
  public static String text(Object value) {
    return value instanceof Double number
        ? BigDecimal.valueOf(number).stripTrailingZeros().toPlainString()
        : value.toString();
  }

  /** Throws INVALID_REQUEST unless each of these values is used, is no code and is no secret. */
  public void check(Map<String, Object> values) {
    List<String> shown = Secrets.masked(words);
    values.forEach((name, value) -> {
      String placeholder = "{" + name + "}";
      if (words.stream().noneMatch(word -> word.contains(placeholder))) {
        throw SearchRequest.invalid(name, ReasonCode.SEARCH_NAME_UNUSED, name, placeholder);
      }
      if (code().stream().anyMatch(word -> word.contains(placeholder))) {
        throw SearchRequest.invalid(name, ReasonCode.SEARCH_VALUE_IS_CODE, placeholder);
      }
      Map<String, String> setting = Map.of(name, text(value));
      Map<String, Object> one = Map.of(name, value);
      if (shown.stream().noneMatch(word -> word.contains(placeholder))
          || !Secrets.masked(setting).equals(setting)
          || !Secrets.masked(fill(one)).equals(new CommandTemplate(shown).fill(one))) {
        throw SearchRequest.invalid(name, ReasonCode.SEARCH_VALUE_IS_SECRET, name);
      }
    });
  }

  /** The program, and what a shell or Python would run. Words after a Python file are its own. */
  private List<String> code() {
    List<String> code = new ArrayList<>(words.subList(0, 1));
    boolean interpreted = false;
    boolean codeFollows = false;
    for (int i = 0; i < words.size(); i++) {
      String word = words.get(i);
      codeFollows |= interpreted && word.matches("(?s)-[A-Za-z]*c.*");
      if (codeFollows) {
        code.add(word);
        codeFollows = word.startsWith("-");
        interpreted = false;
      } else if (WINDOWS_SHELL.matcher(word).matches()) {
        code.addAll(words.subList(i, words.size()));
        break;
      } else if (word.endsWith(".py") || (interpreted && word.matches("-m|.*\\.sh"))) {
        break;
      } else {
        interpreted |= INTERPRETER.matcher(word).matches();
      }
    }
    return code;
  }
}
