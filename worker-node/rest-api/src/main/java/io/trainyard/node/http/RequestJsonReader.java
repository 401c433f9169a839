package io.trainyard.node.http;

import static io.trainyard.contract.error.ErrorCode.INVALID_REQUEST;
import static io.trainyard.node.http.HttpErrorHandler.causeOf;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.VersionRequest;
import io.trainyard.contract.error.Problem;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.AllowedRequestFields;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.contract.script.ScriptReport;
import io.trainyard.contract.search.SearchRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reads the JSON of requests strictly. Errors name the field but do not quote the parser. */
public final class RequestJsonReader {
  private static final ClassValue<Boolean> HAS_FURTHER_FIELDS =
      new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
          return Arrays.stream(type.getRecordComponents())
              .anyMatch(component ->
                  isForFurtherFields(component)
                      || (component.getType().isRecord() && get(component.getType())));
        }
      };

  private RequestJsonReader() {}

  public static <T> T read(byte[] json, Class<T> type) {
    T value;
    try {
      value = Json.readStrict(json, type);
      // Parsing again would take time for each item of a prediction.
      if (hasFurtherFields(type)) {
        refuseComponentsWithoutField(Json.tree(json), type);
      }
    } catch (IOException e) {
      throw toException(e, json, type);
    }
    if (value == null) {
      throw invalidRequest("The body must be a JSON object.", null, null);
    }
    return value;
  }

  /** Returns the fields of a body that {@link #read} has accepted. */
  static ObjectNode fields(byte[] json) {
    try {
      return (ObjectNode) Json.tree(json);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Whether a request or an object in it accepts fields that are not components of its record. */
  static boolean hasFurtherFields(Class<?> type) {
    return HAS_FURTHER_FIELDS.get(type);
  }

  private static boolean isForFurtherFields(RecordComponent component) {
    return component.getAccessor().isAnnotationPresent(JsonAnyGetter.class);
  }

  /** Jackson accepts the name of a component with further fields as if it was one of them. */
  private static void refuseComponentsWithoutField(JsonNode json, Class<?> type) {
    for (RecordComponent component : type.getRecordComponents()) {
      String name = component.getName();
      if (isForFurtherFields(component) && json.has(name)) {
        throw unknownField(name, type, null);
      } else if (component.getType().isRecord()) {
        refuseComponentsWithoutField(json.path(name), component.getType());
      }
    }
  }

  private static TrainyardException unknownField(
      String given, Class<?> type, @Nullable Throwable cause) {
    String name = Words.printable(given);
    return invalidRequest(
        "There is no field \"" + name + "\"; the fields are " + AllowedRequestFields.of(type) + ".",
        name,
        cause);
  }

  private static TrainyardException toException(IOException e, byte[] json, Class<?> type) {
    TrainyardException ours = causeOf(e, TrainyardException.class);
    if (ours != null) {
      return ours;
    }
    if (e instanceof UnrecognizedPropertyException unknown) {
      Class<?> inner = unknown.getReferringClass();
      return unknownField(unknown.getPropertyName(), inner.isRecord() ? inner : type, e);
    }
    if (causeOf(e, StreamConstraintsException.class) != null) {
      return invalidRequest(
          "The JSON is nested too deeply or has a value that is too long.", null, e);
    }
    if (e instanceof JsonMappingException mapping
        && hint(e).isEmpty()
        && !mapping.getPath().isEmpty()) {
      List<String> path = path(mapping);
      String field = Words.printable(String.join(".", path));
      return invalidRequest(
          field + " must be " + allowed(path, type) + given(json, path) + ".", field, e);
    }
    return invalidRequest(
        "The body is not a single valid JSON object" + locationOf(e) + "." + hint(e), null, e);
  }

  /** Returns the allowed values of a field of the request or of an object in it. */
  private static String allowed(List<String> path, Class<?> type) {
    Class<?> object = type;
    for (String name : path.subList(0, path.size() - 1)) {
      object = typeOf(name, object);
    }
    if (type.getPackage().equals(ScriptReport.class.getPackage()) || path.contains("script")) {
      return formOf(typeOf(path.getLast(), object));
    }
    if (type == VersionRequest.class) {
      return switch (path.getLast()) {
        case "index", "line", "part" -> "a whole number";
        case "corrections", "additions" -> "a list of objects";
        case "classes", "cells" -> "an object with texts";
        case "values" -> "a list of lists of numbers";
        default -> "a text";
      };
    }
    // Objects without their own record contain only texts.
    return object.isRecord() ? allowed(path.getLast()) : "a text";
  }

  /** The type of a field inside a list or a map is not known here. */
  private static String formOf(Class<?> type) {
    if (type == Object.class) {
      return "given in the form that /docs shows";
    } else if (type.isEnum()) {
      return "one of " + Arrays.toString(type.getEnumConstants()).replaceAll("[\\[\\]]", "");
    } else if (type == boolean.class) {
      return "true or false";
    } else if (type.isRecord() || type == Map.class) {
      return "an object";
    }
    return type == String.class ? "a text" : type == List.class ? "a list" : "a whole number";
  }

  private static Class<?> typeOf(String field, Class<?> object) {
    return !object.isRecord()
        ? Object.class
        : Arrays.stream(object.getRecordComponents())
            .filter(component -> component.getName().equals(field))
            .<Class<?>>map(RecordComponent::getType)
            .findFirst()
            .orElse(Object.class);
  }

  /** The allowed values of a field. The records check them too, but only if the type is right. */
  private static String allowed(String field) {
    return switch (field) {
      case "priority" -> "a whole number from -100 to 100";
      case "workers" -> "a whole number from 1 to " + TaskRequest.MAX_WORKERS;
      case "threshold" -> "a number above 0 and below 1";
      case "pid" -> "a whole number of at most 64 bits";
      case "archived", "leaveOutFaults", "forGood" -> "true or false";
      case "tags" -> "a list of texts";
      case "options", "space" -> "an object with texts";
      case "run", "additional" -> "an object with settings";
      case "runs" -> "a whole number from 1 to " + SearchRequest.MAX_RUNS;
      case "minutes" -> "a whole number from 1 to " + SearchRequest.MAX_MINUTES;
      case "role" -> "VIEWER, MEMBER or ADMIN";
      case "maxBytes" -> "a whole number from 0";
      case "method" -> "ASHA, RANDOM or GRID";
      default ->
          HyperparameterCatalog.find(field).map(known -> known.type().allowed()).orElse("a text");
    };
  }

  private static String given(byte[] json, List<String> path) {
    try {
      JsonNode value = Json.tree(json);
      for (String name : path) {
        value = value.path(name);
      }
      return value.isMissingNode() ? "" : ", not " + Words.printable(value.toString());
    } catch (IOException e) {
      return "";
    }
  }

  /** Returns the names of the objects that contain the wrong value, and of its own field. */
  private static List<String> path(JsonMappingException e) {
    return e.getPath().stream()
        .map(JsonMappingException.Reference::getFieldName)
        .filter(Objects::nonNull)
        .toList();
  }

  /** Returns a hint if the JSON has NaN, as Python writes for gaps, and otherwise an empty text. */
  public static String hint(IOException e) {
    JsonParseException parsing = causeOf(e, JsonParseException.class);
    return parsing != null && parsing.getOriginalMessage().startsWith("Non-standard token")
        ? " JSON has no NaN or Infinity: send null for a missing value."
        : "";
  }

  public static String locationOf(IOException e) {
    return e instanceof JsonProcessingException parsing && parsing.getLocation() != null
        ? "; see line "
            + parsing.getLocation().getLineNr()
            + ", column "
            + parsing.getLocation().getColumnNr()
        : "";
  }

  private static TrainyardException invalidRequest(
      String detail, @Nullable String field, @Nullable Throwable cause) {
    return new TrainyardException(Problem.of(INVALID_REQUEST, detail, field, null), cause);
  }
}
