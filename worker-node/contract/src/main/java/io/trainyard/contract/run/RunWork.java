package io.trainyard.contract.run;

import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.util.NameTransformer;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.score.ScoreMetric;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a run does: a training or a script. Code that lists, sorts or compares runs asks these
 * methods, so that it need not know which of the two it has.
 */
@JsonDeserialize(using = RunWork.Reader.class)
public sealed interface RunWork permits TrainingWork, ScriptWork {
  /** The model type, such as "CNN", or "script". */
  String modelName();

  /** The dataset, or the file of a script. It begins the name of a run that has no other. */
  String subject();

  /** The word for it in such a name, such as "cnn". */
  String kindInName();

  /** The pretrained encoder that it uses. */
  Optional<Encoder> encoder();

  /** The names of the settings that apply to it, such as "epochs" or "config.lr". */
  List<String> settingNames();

  /** The value of a setting; null if it does not apply to this run. */
  @Nullable Object setting(String name);

  /** What its scores measure. */
  ScoreMetric scoreMetric();

  /** Reads either kind from JSON. */
  final class Reader extends TrainingOrScriptReader<RunWork> {
    public Reader() {
      super(TrainingWork.class, ScriptWork.class);
    }

    /** Jackson fills an unwrapped component only if this returns another instance. */
    @Override
    public Reader unwrappingDeserializer(NameTransformer names) {
      return new Reader();
    }
  }
}
