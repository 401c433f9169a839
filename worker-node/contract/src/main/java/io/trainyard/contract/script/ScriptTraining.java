package io.trainyard.contract.script;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.run.AnnotateRequest;
import io.trainyard.contract.run.RunFieldLimits;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One of the trainings of a command, each of which is a run.
 *
 * @param number 1 for the run of the command itself
 * @param name the one that the script has chosen; a name that a person has given stays
 * @param tags all that the script has chosen; null leaves them unchanged
 * @param project the one that the script has chosen; one to which a person has moved the run stays
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ScriptTraining(
    int number, @Nullable String name, @Nullable List<String> tags, @Nullable String project) {
  public static final int MAX_NUMBER = 100;

  /** The runs of a command with several trainings have this tag, with the id of the first. */
  public static final String GROUP = "group=";

  public ScriptTraining {
    ScriptLimits.require(
        number >= 1 && number <= MAX_NUMBER,
        "number",
        "The trainings of a command are numbered from 1 to " + MAX_NUMBER + ".");
    var checked = new AnnotateRequest(name == null ? "" : name, tags, null, null, null);
    project = project == null ? null : RunFieldLimits.project(project);
    tags = checked.tags();
    name = name == null || name.isEmpty() ? null : checked.name();
  }
}
