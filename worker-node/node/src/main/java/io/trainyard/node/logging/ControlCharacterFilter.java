package io.trainyard.node.logging;

import java.util.regex.Pattern;

/** Removes control characters from log text, so that it cannot forge lines or steer a terminal. */
public final class ControlCharacterFilter {
  private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}]");

  private ControlCharacterFilter() {}

  /** Replaces each control character and line separator with a space. */
  public static String toSingleLine(String text) {
    return CONTROL.matcher(text).replaceAll(" ");
  }
}
