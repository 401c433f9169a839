package io.trainyard.desktop.control;

import io.trainyard.desktop.text.Translations;
import java.util.Locale;

/** Names keyboard shortcuts as they are written on the keyboard: Ctrl+K, Strg+K or ⌘K. */
public final class ShortcutTexts {
  private static final boolean MAC =
      System.getProperty("os.name", "").toLowerCase(Locale.ROOT).startsWith("mac");

  private ShortcutTexts() {}

  /** The shortcut that combines this key with Ctrl, or with Cmd on macOS. */
  public static String of(Translations texts, String key) {
    return MAC ? "⌘" + key : texts.get("help.control") + "+" + key;
  }
}
