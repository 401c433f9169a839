package io.trainyard.contract.internal.compat;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.contract.codec.Complete;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.Estimate;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads as much of a value as this version understands. An unknown constant or subtype is left out
 * of a list or a map. A component that cannot be read is null if it may be, and otherwise one of
 * the {@link StandIns}.
 */
record PartialReader(JsonMapper mapper) {
  private static final String TYPE = "type";

  Object read(JsonNode sent, JavaType type) throws IOException {
    try {
      Object whole = mapper.treeToValue(sent, type);
      if (whole != null && Complete.lacks(whole).isEmpty()) {
        return whole;
      }
    } catch (JsonProcessingException | IllegalArgumentException newer) {
      return inParts(sent, type)
          .orElseThrow(() -> new JsonMappingException(null, newer.getMessage(), newer));
    }
    return inParts(sent, type)
        .orElseThrow(() -> new JsonMappingException(null, "not a known " + type));
  }

  private Optional<Object> inParts(JsonNode sent, JavaType type) throws IOException {
    if (type.isCollectionLikeType() && sent.isArray()) {
      List<Object> known = elements(sent, type.getContentType());
      return Optional.of(type.hasRawClass(Set.class) ? new LinkedHashSet<>(known) : known);
    }
    if (!(sent instanceof ObjectNode fields)) {
      return Optional.empty();
    }
    if (type.isMapLikeType()) {
      return Optional.of(entries(fields, type));
    } else if (type.hasRawClass(Hyperparameters.class)) {
      return Optional.of(StandIns.settings(mapper, fields));
    } else if (type.isRecordType()) {
      return Optional.of(record(fields, type.getRawClass()));
    }
    Optional<Class<?>> subtype = subtype(sent, type);
    // Jackson writes the name of a subtype itself.
    return subtype.isEmpty()
        ? Optional.empty()
        : Optional.of(record(fields.deepCopy().without(TYPE), subtype.get()));
  }

  private List<Object> elements(JsonNode sent, JavaType type) throws IOException {
    List<Object> known = new ArrayList<>();
    for (JsonNode element : sent) {
      if (!isUnknown(element, type)) {
        known.add(read(element, type));
      }
    }
    return known;
  }

  private Map<Object, Object> entries(ObjectNode sent, JavaType type) throws IOException {
    Map<Object, Object> known = new LinkedHashMap<>();
    for (Map.Entry<String, JsonNode> entry : sent.properties()) {
      JsonNode key = sent.textNode(entry.getKey());
      if (!isUnknown(key, type.getKeyType())
          && !isUnknown(entry.getValue(), type.getContentType())) {
        known.put(read(key, type.getKeyType()), read(entry.getValue(), type.getContentType()));
      }
    }
    return known;
  }

  boolean isUnknown(JsonNode sent, JavaType type) {
    return type.isEnumType()
        ? Stream.of(type.getRawClass().getEnumConstants())
            .noneMatch(known -> sent.equals(mapper.valueToTree(known)))
        : type.getRawClass().isAnnotationPresent(JsonSubTypes.class)
            && subtype(sent, type).isEmpty();
  }

  private static Optional<Class<?>> subtype(JsonNode sent, JavaType type) {
    return Stream.ofNullable(type.getRawClass().getAnnotation(JsonSubTypes.class))
        .flatMap(all -> Stream.of(all.value()))
        .filter(known -> known.name().equals(sent.path(TYPE).asText()))
        .<Class<?>>map(JsonSubTypes.Type::value)
        .findFirst();
  }

  private Object record(ObjectNode sent, Class<?> type) throws IOException {
    Map<String, @Nullable Object> parts = new LinkedHashMap<>();
    Set<String> unread = new LinkedHashSet<>();
    sent.fieldNames().forEachRemaining(unread::add);
    for (RecordComponent component : type.getRecordComponents()) {
      String field = fieldOf(component, sent);
      Object part = null;
      try {
        part =
            sent.hasNonNull(field)
                ? read(sent.get(field), mapper.constructType(component.getGenericType()))
                : null;
        unread.remove(field);
      } catch (IOException newer) {
        if (!component.getAnnotatedType().isAnnotationPresent(Nullable.class)) {
          part = StandIns.constant(component.getType(), sent).orElseThrow(() -> newer);
        }
      }
      parts.put(component.getName(), part);
    }
    if (type == RunView.class) {
      StandIns.completeRun(sent, parts, unread);
    }
    Object record = create(type, parts.values().toArray());
    new AsSent(sent, unread).keepFor(record);
    return record;
  }

  private static String fieldOf(RecordComponent component, ObjectNode sent) {
    return Stream.ofNullable(component.getAccessor().getAnnotation(JsonAlias.class))
        .flatMap(alias -> Stream.of(alias.value()))
        .filter(sent::has)
        .findFirst()
        .orElseGet(component::getName);
  }

  private static Object create(Class<?> type, @Nullable Object[] parts) throws IOException {
    try {
      Constructor<?> canonical =
          type.getDeclaredConstructor(
              Stream.of(type.getRecordComponents())
                  .map(RecordComponent::getType)
                  .toArray(Class<?>[]::new));
      canonical.setAccessible(true);
      Object record = canonical.newInstance(parts);
      if (record instanceof Estimate estimate) {
        return new NewerJson.KnownMetric().convert(estimate);
      }
      return record;
    } catch (ReflectiveOperationException | IllegalArgumentException e) {
      throw new JsonMappingException(null, "the fields make no " + type.getSimpleName(), e);
    }
  }
}
