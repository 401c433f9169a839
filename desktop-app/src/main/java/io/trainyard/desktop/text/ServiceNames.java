package io.trainyard.desktop.text;

import java.util.Locale;

/** The names of services at the beginning of a line or sentence. */
public final class ServiceNames {
  private ServiceNames() {}

  /**
   * Proper names are not translated.
   *
   * @param name the name in the health report of the cluster
   */
  public static String title(Translations texts, String name) {
    return switch (name) {
      case "workers" -> texts.get("services.workers");
      case "storage" -> texts.get("health.name.storage");
      default -> name.substring(0, 1).toUpperCase(Locale.ROOT) + name.substring(1);
    };
  }
}
