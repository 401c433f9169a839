package io.trainyard.node.http.openapi;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.run.HyperparameterType;
import io.trainyard.contract.run.HyperparameterType.Choice;
import io.trainyard.contract.run.HyperparameterType.DecimalNumber;
import io.trainyard.contract.run.HyperparameterType.WholeNumber;
import io.trainyard.contract.run.HyperparameterType.WholeNumbers;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Creates JSON schemas for the contract's records. Nullable components are optional, and the
 * subtypes of sealed interfaces are distinguished by their type field. Fails for types that it does
 * not support.
 */
final class JsonSchemas {
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
  private static final String PREFIX = "#/components/schemas/";

  private final Map<String, ObjectNode> components = new TreeMap<>();

  Map<String, ObjectNode> components() {
    return components;
  }

  /** Returns a reference to the schema of a record, enum or sealed interface. */
  ObjectNode ref(Class<?> type) {
    String name = nameOf(type);
    if (!components.containsKey(name)) {
      // Added before its components, because a type may contain itself.
      components.put(name, NODES.objectNode());
      components.get(name).setAll(define(type));
    }
    return NODES.objectNode().put("$ref", PREFIX + name);
  }

  private ObjectNode define(Class<?> type) {
    if (type.isEnum()) {
      ObjectNode schema = NODES.objectNode().put("type", "string");
      ArrayNode constants = schema.putArray("enum");
      for (Object constant : type.getEnumConstants()) {
        constants.add(Json.text(constant).replace("\"", ""));
      }
      return schema;
    }
    if (type.isAnnotationPresent(JsonSubTypes.class)) {
      return alternatives(type);
    }
    if (type.isRecord()) {
      return object(type);
    }
    throw new IllegalArgumentException("no schema for " + type);
  }

  private ObjectNode object(Class<?> type) {
    ObjectNode schema = NODES.objectNode().put("type", "object");
    ArrayNode required = NODES.arrayNode();
    ObjectNode properties = NODES.objectNode();
    boolean nullsLeftOut = type.isAnnotationPresent(JsonInclude.class);
    for (RecordComponent component : type.getRecordComponents()) {
      if (component.getAccessor().isAnnotationPresent(JsonAnyGetter.class)) {
        addHyperparameters(properties);
        continue;
      }
      if (component.getAccessor().isAnnotationPresent(JsonUnwrapped.class)) {
        // A field of one alternative is missing in the others, so none is required.
        for (Class<?> alternative : component.getType().getPermittedSubclasses()) {
          properties.setAll(object(alternative).withObjectProperty("properties"));
        }
        continue;
      }
      boolean nullable = component.getAnnotatedType().isAnnotationPresent(Nullable.class);
      ObjectNode property = of(component.getAnnotatedType());
      properties.set(component.getName(), nullable && !nullsLeftOut ? orNull(property) : property);
      if (!nullable && !isLeftOutIfEmpty(component)) {
        required.add(component.getName());
      }
    }
    for (Method derived : type.getDeclaredMethods()) {
      JsonProperty json = derived.getAnnotation(JsonProperty.class);
      if (json != null && json.access() == JsonProperty.Access.READ_ONLY) {
        properties.set(
            derived.getName(), of(derived.getAnnotatedReturnType()).put("readOnly", true));
      }
    }
    if (!required.isEmpty()) {
      schema.set("required", required);
    }
    schema.set("properties", properties);
    return schema;
  }

  private static boolean isLeftOutIfEmpty(RecordComponent component) {
    JsonInclude include = component.getAccessor().getAnnotation(JsonInclude.class);
    return include != null && include.value() == JsonInclude.Include.NON_EMPTY;
  }

  private ObjectNode alternatives(Class<?> type) {
    JsonTypeInfo info = type.getAnnotation(JsonTypeInfo.class);
    ObjectNode schema = NODES.objectNode();
    ArrayNode oneOf = schema.putArray("oneOf");
    ObjectNode discriminator = schema.putObject("discriminator");
    discriminator.put("propertyName", info.property());
    ObjectNode mapping = discriminator.putObject("mapping");
    for (JsonSubTypes.Type alternative : type.getAnnotation(JsonSubTypes.class).value()) {
      ObjectNode ref = ref(alternative.value());
      oneOf.add(ref);
      mapping.put(alternative.name(), ref.get("$ref").textValue());
      ObjectNode named = Objects.requireNonNull(components.get(nameOf(alternative.value())));
      named
          .withObjectProperty("properties")
          .putObject(info.property())
          .put("type", "string")
          .put("const", alternative.name());
      named.withArrayProperty("required").insert(0, info.property());
    }
    return schema;
  }

  private ObjectNode of(AnnotatedType annotated) {
    if (annotated instanceof AnnotatedParameterizedType map
        && ((ParameterizedType) map.getType()).getRawType() == Map.class) {
      ObjectNode schema = NODES.objectNode().put("type", "object");
      schema.set("additionalProperties", of(map.getAnnotatedActualTypeArguments()[1]));
      return schema;
    }
    if (annotated instanceof AnnotatedParameterizedType list) {
      ObjectNode schema = NODES.objectNode().put("type", "array");
      schema.set("items", of(list.getAnnotatedActualTypeArguments()[0]));
      return schema;
    }
    Type type = annotated.getType();
    if (type == Object.class) {
      return NODES.objectNode();
    }
    if (type == String.class) {
      return simple("string", null);
    }
    if (type == byte[].class) {
      return simple("string", "byte");
    }
    if (type == double[].class) {
      return simple("array", null).set("items", simple("number", "double"));
    }
    if (type == Instant.class) {
      return simple("string", "date-time");
    }
    if (type == int.class || type == Integer.class) {
      return simple("integer", "int32");
    }
    if (type == long.class || type == Long.class) {
      return simple("integer", "int64");
    }
    if (type == double.class || type == Double.class || type == Float.class) {
      return simple("number", "double");
    }
    if (type == boolean.class || type == Boolean.class) {
      return simple("boolean", null);
    }
    return ref((Class<?>) type);
  }

  private static ObjectNode simple(String type, @Nullable String format) {
    ObjectNode schema = NODES.objectNode().put("type", type);
    return format == null ? schema : schema.put("format", format);
  }

  private static ObjectNode orNull(ObjectNode schema) {
    ObjectNode either = NODES.objectNode();
    either.putArray("oneOf").add(schema).add(NODES.objectNode().put("type", "null"));
    return either;
  }

  private static String nameOf(Class<?> type) {
    Class<?> outer = type.getEnclosingClass();
    return outer == null ? type.getSimpleName() : outer.getSimpleName() + type.getSimpleName();
  }

  private static void addHyperparameters(ObjectNode properties) {
    for (HyperparameterDefinition<?> hyperparameter : HyperparameterCatalog.additional()) {
      ObjectNode schema = withLimits(hyperparameter.type());
      properties.set(
          hyperparameter.key(), schema.put("description", hyperparameter.help(Locale.ENGLISH)));
    }
  }

  private static ObjectNode withLimits(HyperparameterType<?> type) {
    ObjectNode schema = NODES.objectNode();
    if (type instanceof WholeNumber number) {
      return schema
          .put("type", "integer")
          .put("minimum", number.min())
          .put("maximum", number.max());
    }
    if (type instanceof DecimalNumber number) {
      return schema
          .put("type", "number")
          .put(number.minAllowed() ? "minimum" : "exclusiveMinimum", number.min())
          .put("maximum", number.max());
    }
    if (type instanceof Choice choice) {
      ArrayNode options = schema.put("type", "string").putArray("enum");
      choice.options().forEach(options::add);
      return schema;
    }
    if (type instanceof HyperparameterType.Time) {
      schema.putArray("type").add("string").add("number");
      return schema;
    }
    if (type instanceof WholeNumbers numbers) {
      schema.put("type", "array").put("minItems", 1).put("maxItems", numbers.mostNumbers());
      schema
          .putObject("items")
          .put("type", "integer")
          .put("minimum", numbers.min())
          .put("maximum", numbers.max());
      return schema;
    }
    return schema.put("type", type instanceof HyperparameterType.Layers ? "string" : "boolean");
  }
}
