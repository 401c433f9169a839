package io.trainyard.node.config;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The settings in use, for the log. Passwords are masked. */
public final class EffectiveConfig {
  private EffectiveConfig() {}

  public static Map<String, String> of(NodeConfig config) {
    Map<String, String> values = new TreeMap<>();
    collect(NodeConfig.PREFIX, NodeConfig.class, config, values);
    return values;
  }

  /** Replaces the user and password in a URI with stars. */
  static String maskPassword(String value) {
    return value.replaceAll("(?<=://)[^/@\\s]*@", "***@");
  }

  private static void collect(
      String prefix, Class<?> group, Object from, Map<String, String> values) {
    for (Method method : group.getDeclaredMethods()) {
      if (method.isSynthetic()) {
        continue;
      }
      String name = prefix + "." + SettingNames.kebabCase(method.getName());
      Object value = read(method, from);
      if (SettingNames.isGroup(method)) {
        collect(name, method.getReturnType(), value, values);
      } else {
        values.put(name, name.endsWith("password") ? "***" : maskPassword(text(value)));
      }
    }
  }

  private static Object read(Method method, Object from) {
    try {
      return method.invoke(from);
    } catch (IllegalAccessException | InvocationTargetException e) {
      throw new IllegalStateException("cannot read the setting " + method, e);
    }
  }

  private static String text(Object value) {
    Object inner = value instanceof Optional<?> optional ? optional.orElse(null) : value;
    return inner == null ? "(not set)" : inner.toString();
  }
}
