package io.trainyard.desktop.text;

import java.time.Duration;

/** Words an estimated time no more exactly than it is known. */
public final class ExpectedTimeTexts {
  private static final int MOST_MINUTES = 90;

  private ExpectedTimeTexts() {}

  public static String of(Translations texts, Duration time) {
    long minutes = Math.round(time.toSeconds() / 60.0);
    if (time.toMinutes() == 0) {
      return texts.get("training.time.short");
    }
    return minutes <= MOST_MINUTES
        ? texts.get(
            "training.time.minutes", minutes <= 10 ? minutes : 5 * Math.round(minutes / 5.0))
        : texts.get("training.time.hours", Math.round(minutes / 60.0));
  }
}
