package io.trainyard.desktop.text;

import io.trainyard.contract.internal.text.ModelNames;
import io.trainyard.contract.internal.text.Sentences;
import java.text.MessageFormat;
import java.util.Locale;
import java.util.Map;
import java.util.MissingResourceException;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The texts in one language. The first word of a key names its resource bundle: {@code runs.title}
 * is in {@code runs.properties}. Thread-safe.
 */
public final class Translations {
  static final String FOLDER = "io.trainyard.desktop.text.";

  private final Language language;
  private final LocalFormats formats;
  private final Sentences sentences;
  private final Map<String, ResourceBundle> bundles = new ConcurrentHashMap<>();

  public Translations(Language language) {
    this.language = language;
    this.sentences = Sentences.forWindow(language.locale());
    this.formats = new LocalFormats(this);
  }

  public Language language() {
    return language;
  }

  /** What the cluster says, which the window shares with the other clients. */
  public Sentences sentences() {
    return sentences;
  }

  public LocalFormats formats() {
    return formats;
  }

  /**
   * Returns the text of a key, with arguments for {0}, {1} ... as in {@link MessageFormat}. A
   * missing key returns itself.
   */
  public String get(String key, Object... arguments) {
    String pattern = pattern(key);
    return arguments.length == 0 ? pattern : new MessageFormat(pattern, locale()).format(arguments);
  }

  /** The text whose key is the prefix and the constant's name in lower case. */
  public String of(String prefix, Enum<?> constant) {
    return get(prefix + constant.name().toLowerCase(Locale.ROOT));
  }

  /** Like {@link #get}, but empty if the key is missing. */
  public Optional<String> find(String key, Object... arguments) {
    String text = get(key, arguments);
    return text.equals(key) ? Optional.empty() : Optional.of(text);
  }

  private String pattern(String key) {
    String area = key.contains(".") ? key.substring(0, key.indexOf('.')) : key;
    try {
      return bundles.computeIfAbsent(area, this::load).getString(key);
    } catch (MissingResourceException e) {
      return key;
    }
  }

  private ResourceBundle load(String area) {
    ResourceBundle.Control english =
        ResourceBundle.Control.getNoFallbackControl(ResourceBundle.Control.FORMAT_PROPERTIES);
    return ResourceBundle.getBundle(FOLDER + area, locale(), english);
  }

  public Locale locale() {
    return language.locale();
  }

  public ImportNoteTexts importNotes() {
    return new ImportNoteTexts(this);
  }

  public ModelNames modelNames() {
    return new ModelNames(sentences);
  }
}
