package io.trainyard.contract.script;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Masks what its name or its form shows to be a secret, because everyone can read a run. */
public final class Secrets {
  public static final String MASK = "***";

  private static final String WORDS =
      "token|secret|passw(?:or)?d|passphrase|pwd|credentials?|authorization|webhook(?:[_-]?url)?"
          + "|(?:db|smtp|user)[_-]?pass|(?:api|secret|access|private|auth|account|license"
          + "|encryption|wandb|comet|openai|hf|kaggle)[_.-]?key";

  /** Tokenizers and language models have tokens of another kind. */
  private static final Pattern NAME =
      Pattern.compile(
          "(?i)(?!(.*[^a-z])?(bos|eos|pad|unk|sep|cls|mask|start|end|stop|image|max|per)[_-]?token$)"
              + "[\\w./+-]*(%s)".formatted(WORDS));

  /** Most other keys name a column, as in "label_key", so there the value decides. */
  private static final Pattern KEY = Pattern.compile("(?i)[\\w./+-]*(key|auth|sig|signature)");

  private static final Pattern RANDOM = Pattern.compile("(?=.*[a-zA-Z\\d]{12})(?=.*\\d)\\S{16,}");

  /** A name with its value inside a text, such as a line for a shell, JSON or a URL's query. */
  private static final Pattern PAIR =
      Pattern.compile(
          "(?i)(?<![\\w.+-])([\\w.+-]*(?:%s|key|auth|sig|signature))".formatted(WORDS)
              + "([\"']? *[=:] *| +)((?:bearer |basic )?(?:\"[^\"]*\"|'[^']*'|(?!--)[^\\s\"'&;}]+))");

  /** The login in a URL, and the tokens of Hugging Face, GitHub, GitLab and OpenAI. */
  private static final Pattern FORM =
      Pattern.compile(
          "(://[^\\s/:\"]*+:(?!\\d+/)|https?://(?=[\\w-]{16,}+@))([^\\s/\"]+)(?=@)"
              + "|\\b(?:hf_|gh[pos]_|github_pat_|glpat-|sk-)(?=[\\w-]*[a-zA-Z\\d]{16})[\\w-]{20,}");

  /** Masking these would garble every number of a log. */
  private static final Pattern TRIVIAL = Pattern.compile("(?i)[\\d.-]{0,5}|true|false|.");

  private static final int SHORT = 8;

  private Secrets() {}

  /** Returns the settings as a run keeps them. */
  public static Map<String, String> masked(Map<String, String> settings) {
    Map<String, String> masked = new HashMap<>(settings);
    masked.replaceAll((name, value) ->
        ScriptLimits.shortened(masked(name, value), ScriptLimits.MAX_SETTING_LENGTH));
    return masked;
  }

  static String masked(String name, String value) {
    return replace(name, value, secret -> MASK);
  }

  public static List<String> masked(List<String> command) {
    return replace(command, secret -> MASK);
  }

  /** Returns what masks the secrets of this command, and all these values, in a script's output. */
  public static UnaryOperator<String> hiding(List<String> command, Map<String, String> variables) {
    List<String> secrets = new ArrayList<>();
    UnaryOperator<String> collect =
        secret -> {
          secrets.add(secret.replaceAll("^[\"']|[\"']$", ""));
          return MASK;
        };
    var _ = replace(command, collect);
    variables.forEach((name, value) -> {
      secrets.add(TRIVIAL.matcher(value).matches() ? "" : value);
      var _ = replace(name, value, collect);
    });
    String known =
        secrets.stream()
            .flatMap(String::lines)
            .map(String::strip)
            .filter(secret -> !secret.isEmpty())
            .sorted(Comparator.comparingInt(String::length).reversed())
            .map(it ->
                (it.length() < SHORT ? "(?<!\\w)%s(?!\\w)" : "%s").formatted(Pattern.quote(it)))
            .collect(Collectors.joining("|"));
    Pattern values = Pattern.compile(known);
    return text ->
        replaceForms(known.isEmpty() ? text : values.matcher(text).replaceAll(MASK), it -> MASK);
  }

  private static List<String> replace(List<String> command, UnaryOperator<String> mask) {
    List<String> words = new ArrayList<>();
    String option = "";
    for (String word : command) {
      String[] pair = word.split("=", 2);
      // Words with spaces after a variable are a line for a shell.
      boolean named = pair.length == 2 && (word.startsWith("-") || !word.contains(" "));
      words.add(
          named && isSecret(pair[0], pair[1]) && !isSecret(option, word)
              ? pair[0] + "=" + mask.apply(pair[1])
              : replace(word.startsWith("--") ? "" : option, word, mask));
      option = word.startsWith("-") ? word : "";
    }
    return words;
  }

  private static String replace(String name, String value, UnaryOperator<String> mask) {
    if (isSecret(name, value)) {
      return mask.apply(value);
    }
    return PAIR.matcher(replaceForms(value, mask))
        .replaceAll(pair -> {
          boolean named = pair.group(1).startsWith("-") || !pair.group(2).isBlank();
          return Matcher.quoteReplacement(
              named && isSecret(pair.group(1), pair.group(3))
                  ? pair.group(1) + pair.group(2) + mask.apply(pair.group(3))
                  : pair.group());
        });
  }

  private static String replaceForms(String text, UnaryOperator<String> mask) {
    return FORM.matcher(text)
        .replaceAll(form ->
            Matcher.quoteReplacement(
                form.group(1) == null
                    ? mask.apply(form.group())
                    : form.group(1) + mask.apply(form.group(2))));
  }

  static boolean isSecretName(String name) {
    return NAME.matcher(name).matches();
  }

  private static boolean isSecret(String name, String value) {
    return isSecretName(name)
        ? !value.matches("(?i)(|true|false|none|null),?")
        : KEY.matcher(name).matches() && RANDOM.matcher(value).matches();
  }
}
