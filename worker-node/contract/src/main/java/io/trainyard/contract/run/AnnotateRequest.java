package io.trainyard.contract.run;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Changes a run's name, tags, notes, project or archived flag, none of which affects the training.
 * At least one must be given; null leaves a value unchanged.
 *
 * @param name up to 80 printable characters on one line; an empty name removes the old one
 * @param tags the complete new list: up to 20 tags of up to 40 printable characters
 * @param notes up to 4,000 printable characters and line breaks; empty notes remove the old ones
 * @param archived whether lists hide the run unless they ask for archived runs
 * @param project up to 80 printable characters on one line; an empty one restores the default
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record AnnotateRequest(
    @Nullable String name,
    @Nullable List<String> tags,
    @Nullable String notes,
    @Nullable Boolean archived,
    @Nullable String project) {
  public AnnotateRequest {
    if (name == null && tags == null && notes == null && archived == null && project == null) {
      throw RunFieldLimits.refused("name", "Give name, tags, notes, project or archived.");
    }
    name =
        name == null || name.isEmpty()
            ? name
            : RunFieldLimits.line("name", name, RunFieldLimits.MAX_NAME_LENGTH);
    tags = tags == null ? null : RunFieldLimits.tags(tags);
    notes = notes == null ? null : RunFieldLimits.notes(notes);
    project = project == null || project.isEmpty() ? project : RunFieldLimits.project(project);
  }

  public static AnnotateRequest named(String name) {
    return new AnnotateRequest(name, null, null, null, null);
  }

  public static AnnotateRequest tags(List<String> tags) {
    return new AnnotateRequest(null, tags, null, null, null);
  }

  public static AnnotateRequest notes(String notes) {
    return new AnnotateRequest(null, null, notes, null, null);
  }

  public static AnnotateRequest archived(boolean archived) {
    return new AnnotateRequest(null, null, null, archived, null);
  }
}
