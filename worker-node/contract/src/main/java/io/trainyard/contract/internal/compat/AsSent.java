package io.trainyard.contract.internal.compat;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.contract.codec.Words;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The JSON of a record that {@link NewerJson} could read only with stand-ins. It is kept beside the
 * record, for as long as that lives, because released records and enums have no room for it. A copy
 * of the record has only the stand-ins. Thread-safe.
 *
 * @param unread the fields whose values the record does not have
 */
public record AsSent(JsonNode json, Set<String> unread) {
  private static final Map<Key, AsSent> BY_RECORD = new ConcurrentHashMap<>();
  private static final ReferenceQueue<Object> COLLECTED = new ReferenceQueue<>();

  /** Empty for a record that this version has understood, or made itself. */
  public static Optional<AsSent> of(Object record) {
    return Optional.ofNullable(BY_RECORD.isEmpty() ? null : BY_RECORD.get(new Key(record)));
  }

  /** The word in a field, if this version does not know it. Safe to print. */
  public static Optional<String> unknown(Object record, String field) {
    return of(record)
        .filter(sent -> sent.unread.contains(field))
        .map(sent -> Words.printable(sent.json.path(field).asText()));
  }

  /** The word in a field whose component is this constant, or has it as a stand-in. */
  public static String word(Object record, String field, Enum<?> constant) {
    return unknown(record, field).orElseGet(constant::name);
  }

  /** Each value of a field after its path in it, such as "metrics.bleu 0.41". Safe to print. */
  public List<String> lines(String field) {
    return lines("", json.path(field)).map(Words::safe).toList();
  }

  private static Stream<String> lines(String path, JsonNode value) {
    if (value.isObject()) {
      String prefix = path.isEmpty() ? "" : path + ".";
      return value.properties().stream()
          .flatMap(part -> lines(prefix + part.getKey(), part.getValue()));
    }
    return value.isMissingNode() || value.isNull()
        ? Stream.empty()
        : Stream.of((path + " " + (value.isArray() ? value.toString() : value.asText())).strip());
  }

  void keepFor(Object record) {
    for (Reference<?> gone = COLLECTED.poll(); gone != null; gone = COLLECTED.poll()) {
      BY_RECORD.remove((Key) gone);
    }
    BY_RECORD.put(new Key(record, COLLECTED), this);
  }

  /** Compares by identity: records with equal stand-ins may have been sent with other words. */
  private static final class Key extends WeakReference<Object> {
    private final int hash;

    Key(Object record) {
      this(record, null);
    }

    Key(Object record, @Nullable ReferenceQueue<Object> queue) {
      super(record, queue);
      this.hash = System.identityHashCode(record);
    }

    @Override
    public boolean equals(@Nullable Object other) {
      Object record = get();
      return this == other || (record != null && other instanceof Key key && key.refersTo(record));
    }

    @Override
    public int hashCode() {
      return hash;
    }
  }
}
