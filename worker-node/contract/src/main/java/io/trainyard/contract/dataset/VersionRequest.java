package io.trainyard.contract.dataset;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The changes that make a new version of a dataset. Labels are text, with the names that the
 * classes have after {@code classes}; tags are joined by {@code |}.
 *
 * @param classes new names of classes by their old ones; a name that exists merges two classes
 * @param onto the id of the newest version, if the changes were made to an earlier one and are to
 *     be carried over
 * @param note why the changes were made
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record VersionRequest(
    List<Correction> corrections,
    Map<String, String> classes,
    List<Addition> additions,
    @Nullable String onto,
    @Nullable String note) {
  /** The most files that one request can add. */
  public static final int MAX_FILES = 1000;

  public VersionRequest(
      @Nullable List<Correction> corrections,
      @Nullable Map<String, String> classes,
      @Nullable List<Addition> additions,
      @Nullable String onto,
      @Nullable String note) {
    this.corrections = corrections == null ? List.of() : List.copyOf(corrections);
    this.classes =
        Collections.unmodifiableMap(
            new TreeMap<>(classes == null ? Map.of() : Map.copyOf(classes)));
    this.additions = additions == null ? List.of() : List.copyOf(additions);
    this.onto = onto;
    this.note = note;
  }
}
