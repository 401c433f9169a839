package io.trainyard.contract.script;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Masks secrets in the consecutive lines of a file of code or settings. It knows no language, so it
 * rather masks too much. For one thread.
 */
public final class SourceSecrets {
  private static final int MAX_LINE_LENGTH = 2_000;
  private static final Pattern NAME = Pattern.compile("[\\w-]++");

  /** Names that only files use, and those of several secrets. */
  private static final Pattern FURTHER_NAME =
      Pattern.compile(
          "(?i)(.*[_-])?(pass|pw|auth|bearer|cookie|secrets|passwords|(api|access)_?(key|token)s)"
              + "|.*(secret|passw(or)?d|api_?key|(access|auth|api)_token)[_-].*|.*token_?\\d+"
              + "|(?-i:[A-Z\\d_]*(_KEY|TOKEN_[A-Z\\d_]+))");

  /** What leads from a name to its value, as in {@code ["NAME"] = } or {@code "NAME", }. */
  private static final Pattern ASSIGNMENT =
      Pattern.compile(
          "[\"'\\\\\\] \\t]*+(?:[:?+]?=>?|[:(>])[ \\t]*|\\\\?[\"'][ \\t]*,[ \\t]*|[ \\t]+(?=[\"'])");

  /** An option, or a variable of a Dockerfile. */
  private static final Pattern SPACED_NAME = Pattern.compile("-.*|[A-Z\\d_]+|password");

  /** Calls, curl's option and the addresses of webhooks, which do not name their secret. */
  private static final Pattern LOGIN =
      Pattern.compile(
          "(?i)(login|auth|authenticate)\\((?=.*[\"'])| (-u|--user) (?=\\S+:)|hooks\\.slack\\.com/|/webhookb?[s2]/");

  private static final Pattern WORD = Pattern.compile("[\\w+/-]{16,}+");
  private static final Pattern KNOWN_WORD =
      Pattern.compile(
          "\\p{XDigit}{24}|\\p{XDigit}{8}(-\\p{XDigit}{4}){3}|A[KS]IA[A-Z\\d]{16}"
              + "|\\b(xox[a-z]-|AIza|eyJ|[sr]k_live_|wandb_v\\d_)");

  private static final Pattern BASE64 = Pattern.compile("[\\s\"'#]*+[\\w+/=]++(\\\\n)?[\\s\"',]*");
  private static final Pattern QUOTES = Pattern.compile("\"\"\"|'''");

  /** Lines with more indentation than this continue a secret. */
  private int indentation = Integer.MAX_VALUE;

  private boolean inQuotes;
  private boolean inKey;
  private boolean continued;

  public String masked(String line) {
    String text = line.stripLeading();
    int depth = line.length() - text.length();
    if (text.isEmpty()) {
      return line;
    }
    inKey = inKey && BASE64.matcher(text).matches();
    if (inKey || inQuotes || continued || depth > indentation || isItem(text, depth)) {
      inQuotes = inQuotes != togglesQuotes(text);
      continued = text.endsWith("\\");
      return line.substring(0, depth) + Secrets.MASK;
    }
    indentation = Integer.MAX_VALUE;
    if (line.length() > MAX_LINE_LENGTH) {
      return Secrets.MASK;
    }
    String masked = withoutForms(withoutNamedValue(line, depth));
    inKey =
        line.contains("PRIVATE KEY")
            || (text.length() >= 60 && !masked.equals(line) && BASE64.matcher(text).matches());
    return masked;
  }

  /** YAML need not indent a list. */
  private boolean isItem(String text, int depth) {
    return depth == indentation && text.startsWith("- ") && !text.contains(": ");
  }

  private static boolean togglesQuotes(String text) {
    return QUOTES.matcher(text).results().count() % 2 == 1;
  }

  /** Where a value ends depends on the language, so the rest of the line goes with it. */
  private String withoutNamedValue(String line, int depth) {
    int start = startOfValue(line);
    if (start < 0) {
      return line;
    }
    String value = line.substring(start).strip();
    if (value.matches("(?i)(true|false|none|null|\"\"|'')[,)]*")) {
      return line;
    }
    // After "if token == x:", the indented lines are code.
    indentation = value.endsWith(":") ? Integer.MAX_VALUE : depth;
    inQuotes = togglesQuotes(value);
    continued = value.endsWith("\\");
    return value.isEmpty() ? line : line.substring(0, start) + Secrets.MASK;
  }

  private static int startOfValue(String line) {
    Matcher login = LOGIN.matcher(line);
    int start = login.find() ? login.end() : -1;
    Matcher name = NAME.matcher(line).region(0, start < 0 ? line.length() : start);
    while (name.find()) {
      if (namesSecret(name.group())) {
        Matcher assignment = ASSIGNMENT.matcher(line).region(name.end(), line.length());
        if (assignment.lookingAt()) {
          return assignment.end();
        } else if (SPACED_NAME.matcher(name.group()).matches()
            && line.startsWith(" ", name.end())) {
          return name.end() + 1;
        }
      }
    }
    return start;
  }

  /** Whether a variable or a file of this name would hold a secret. */
  public static boolean namesSecret(String name) {
    return Secrets.isSecretName(name) || FURTHER_NAME.matcher(name).matches();
  }

  private static String withoutForms(String line) {
    return WORD.matcher(Secrets.masked("", line))
        .replaceAll(word -> looksRandom(word.group()) ? Secrets.MASK : word.group());
  }

  /** Random text changes between digits, small letters and capitals more often than names do. */
  private static boolean looksRandom(String word) {
    int changes = 0;
    for (int i = 1; i < word.length(); i++) {
      char before = word.charAt(i - 1);
      char next = word.charAt(i);
      boolean both = Character.isLetterOrDigit(before) && Character.isLetterOrDigit(next);
      changes += both && Character.getType(before) != Character.getType(next) ? 1 : 0;
    }
    long capitals = word.chars().filter(Character::isUpperCase).count();
    boolean mixed =
        word.length() >= 32 && capitals > word.length() / 4 && changes > word.length() / 5;
    return (mixed && !word.matches(".*[_-].*"))
        || (word.length() >= 20 && changes > 0.34 * word.length())
        || KNOWN_WORD.matcher(word).find();
  }
}
