package io.trainyard.contract.internal.sound;

import java.util.regex.Pattern;

/** Which files of a folder count as clips. Their format is then told by their content. */
public final class SoundNames {
  private static final Pattern ENDING =
      Pattern.compile(
          "(?i)\\.(wave?|flac|mp3|og[ga]|opus|m4a|aac|aif[fc]?|caf|amr|3gpp?|au|wma|web[am])$");

  private SoundNames() {}

  public static boolean matches(String name) {
    return ENDING.matcher(name).find();
  }
}
