package io.trainyard.node.config;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/** The names of all settings, derived from {@link NodeConfig}. */
final class SettingNames {
  /** Read by logback.xml before the settings are loaded. */
  static final Set<String> LOG_LEVELS = Set.of("TRAINYARD_LOG_LEVEL", "TRAINYARD_LOG_LEVEL_KAFKA");

  private final Map<String, String> byEnvironment = new TreeMap<>();

  SettingNames() {
    visitSettings(
        NodeConfig.PREFIX,
        NodeConfig.class,
        (name, method) -> byEnvironment.put(environmentVariable(name), name));
  }

  boolean contains(String name) {
    return byEnvironment.containsValue(name);
  }

  Map<String, String> byEnvironment() {
    return byEnvironment;
  }

  String nearest(String name) {
    return byEnvironment.values().stream()
        .min(Comparator.comparingInt(known -> editDistance(known, name)))
        .orElseThrow();
  }

  static String environmentVariable(String name) {
    return name.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]", "_");
  }

  /** Visits each setting with its full name, including those in nested interfaces. */
  static void visitSettings(String prefix, Class<?> group, BiConsumer<String, Method> visitor) {
    for (Method method : group.getDeclaredMethods()) {
      if (Modifier.isStatic(method.getModifiers()) || method.isSynthetic()) {
        continue;
      }
      String name = prefix + "." + kebabCase(method.getName());
      if (isGroup(method)) {
        visitSettings(name, method.getReturnType(), visitor);
      } else {
        visitor.accept(name, method);
      }
    }
  }

  static boolean isGroup(Method method) {
    return method.getReturnType().getEnclosingClass() == NodeConfig.class;
  }

  static String kebabCase(String camel) {
    return camel.replaceAll("([a-z0-9])([A-Z])", "$1-$2").toLowerCase(Locale.ROOT);
  }

  /** The Levenshtein distance of two texts. */
  private static int editDistance(String from, String to) {
    int[] row = new int[to.length() + 1];
    for (int j = 0; j < row.length; j++) {
      row[j] = j;
    }
    for (int i = 1; i <= from.length(); i++) {
      int diagonal = row[0];
      row[0] = i;
      for (int j = 1; j < row.length; j++) {
        int substitute = diagonal + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
        diagonal = row[j];
        row[j] = Math.min(substitute, 1 + Math.min(row[j], row[j - 1]));
      }
    }
    return row[to.length()];
  }
}
