package io.trainyard.desktop.page.models;

import java.util.Locale;

/** What a user gives a model. */
enum InputKind {
  DRAWING,
  PICTURE,
  ROW,
  /** One column of texts and nothing else, so that a .txt file is an item, too. */
  TEXT,
  RECORDING;

  /** Whether an item is a picture. */
  boolean isPicture() {
    return this == DRAWING || this == PICTURE;
  }

  /** The end of the keys of texts that differ by kind. */
  String key() {
    return name().toLowerCase(Locale.ROOT);
  }
}
