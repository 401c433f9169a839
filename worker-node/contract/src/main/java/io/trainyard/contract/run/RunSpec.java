package io.trainyard.contract.run;

import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.script.ScriptSpec;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What a run was submitted to do: a training or a script. The journal and the tasks carry it. */
@JsonDeserialize(using = RunSpec.Reader.class)
public sealed interface RunSpec permits TrainingSpec, ScriptRunSpec {
  @Nullable String name();

  List<String> tags();

  /** The name of a person; null for the host. */
  @Nullable String submittedBy();

  RunSpec withName(String newName);

  /** Returns a copy that belongs to this person; null stands for the host. */
  RunSpec by(@Nullable String person);

  /** The word for it in a generated name, such as "cnn" in "photos-cnn-3". */
  String kindInName();

  /** The pretrained encoder whose weights the run needs. */
  Optional<Encoder> encoder();

  default Optional<TrainingSpec> asTraining() {
    return this instanceof TrainingSpec training ? Optional.of(training) : Optional.empty();
  }

  default Optional<ScriptSpec> asScript() {
    return this instanceof ScriptRunSpec run ? Optional.of(run.script()) : Optional.empty();
  }

  /** For code that only a training can reach. Throws an IllegalStateException for a script. */
  default TrainingSpec training() {
    return asTraining().orElseThrow(() -> new IllegalStateException("the run is a script"));
  }

  /** Reads either kind from JSON. */
  final class Reader extends TrainingOrScriptReader<RunSpec> {
    public Reader() {
      super(TrainingSpec.class, ScriptRunSpec.class);
    }
  }
}
