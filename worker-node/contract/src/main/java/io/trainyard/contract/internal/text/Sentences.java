package io.trainyard.contract.internal.text;

import io.trainyard.contract.error.CodedReason;
import java.text.MessageFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.regex.Pattern;

/** Fills the texts of {@code sentences.properties} in one language. Thread-safe. */
public final class Sentences {
  private static final Pattern NOT_PLAIN = Pattern.compile("<window>.*?</window>|</?plain>");
  private static final Pattern NOT_IN_WINDOW = Pattern.compile("<plain>.*?</plain>|</?window>");

  /** The English of REST, and so of the command line, the report and Python. */
  public static final Sentences PLAIN = new Sentences(Locale.ENGLISH, false);

  private final Locale locale;
  private final boolean window;
  private final ResourceBundle texts;

  private Sentences(Locale locale, boolean window) {
    this.locale = locale;
    this.window = window;
    this.texts =
        ResourceBundle.getBundle(
            Sentences.class.getPackageName() + ".sentences",
            locale,
            ResourceBundle.Control.getNoFallbackControl(ResourceBundle.Control.FORMAT_PROPERTIES));
  }

  /**
   * Returns the window's texts. It has buttons where the plain English names options and commands.
   */
  public static Sentences forWindow(Locale locale) {
    return new Sentences(locale, true);
  }

  public Locale locale() {
    return locale;
  }

  public NumberFormats numbers() {
    return new NumberFormats(locale);
  }

  /** The text of a key that the catalogue has, with arguments for {0}, {1} and so on. */
  public String get(String key, Object... arguments) {
    // MessageFormat would take a single apostrophe for a quote, and drop it.
    return new MessageFormat(template(key).replace("'", "''"), locale).format(arguments);
  }

  /**
   * Fills the text of a code from elsewhere. Returns empty if the key is unknown, or if the
   * arguments have other types. An imported run can have both.
   */
  public Optional<String> find(String key, Object... arguments) {
    try {
      return texts.containsKey(key) ? Optional.of(get(key, arguments)) : Optional.empty();
    } catch (IllegalArgumentException otherTypes) {
      return Optional.empty();
    }
  }

  /**
   * Words a reason whose values need no translation; empty as for {@link #find(String, Object...)}.
   */
  public Optional<String> find(CodedReason reason) {
    return find("reason." + reason.code(), reason.values().toArray());
  }

  String template(String key) {
    String text = (window ? NOT_IN_WINDOW : NOT_PLAIN).matcher(texts.getString(key)).replaceAll("");
    // Not every terminal shows these characters.
    return window
        ? text
        : text.replace('“', '"').replace('”', '"').replace('’', '\'').replace('×', 'x');
  }
}
