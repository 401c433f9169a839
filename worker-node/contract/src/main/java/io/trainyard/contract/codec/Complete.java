package io.trainyard.contract.codec;

import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a record read from JSON has all its required fields. Jackson sets a missing field to
 * null, even if the component is not nullable.
 */
public final class Complete {
  /** Fields are cached, because reflection copies them and a history can have a million metrics. */
  private static final ClassValue<List<Field>> FIELDS =
      new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
          return Arrays.stream(type.getRecordComponents())
              .filter(component -> !component.getType().isPrimitive())
              .map(Field::of)
              .toList();
        }
      };

  private Complete() {}

  private record Field(String name, Method accessor, boolean nullable) {
    static Field of(RecordComponent component) {
      Method accessor = component.getAccessor();
      accessor.setAccessible(true);
      return new Field(
          component.getName(),
          accessor,
          component.getAnnotatedType().isAnnotationPresent(Nullable.class));
    }
  }

  /**
   * The first required field that is missing at any depth, such as {@code RunView.since}; empty if
   * the value is complete.
   */
  public static Optional<String> lacks(Object value) {
    String missing = missing(value);
    return missing == null
        ? Optional.empty()
        : Optional.of(value.getClass().getSimpleName() + missing);
  }

  /** The path from the value to the missing field; null if nothing is missing. */
  private static @Nullable String missing(Object value) {
    if (value instanceof List<?> list) {
      for (Object item : list) {
        String missing = missing(item);
        if (missing != null) {
          return missing;
        }
      }
    }
    return value instanceof Record ? missingField(value) : null;
  }

  private static @Nullable String missingField(Object value) {
    for (Field field : FIELDS.get(value.getClass())) {
      Object part = valueOf(field, value);
      String missing = part != null ? missing(part) : field.nullable() ? null : "";
      if (missing != null) {
        return "." + field.name() + missing;
      }
    }
    return null;
  }

  private static @Nullable Object valueOf(Field field, Object value) {
    try {
      return field.accessor().invoke(value);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot read the field " + field.name(), e);
    }
  }
}
