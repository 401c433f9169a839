package io.trainyard.contract.run;

import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.contract.script.ScriptView;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The work of a run that executes a user's script. */
@JsonDeserialize // Without this, it would inherit the reader of RunWork.
public record ScriptWork(ScriptView script) implements RunWork {
  /** This prefix keeps a script's own settings apart from all others. */
  public static final String CONFIG = "config.";

  @Override
  public String modelName() {
    return ScriptRunSpec.KIND;
  }

  @Override
  public String subject() {
    return script.spec().title();
  }

  @Override
  public String kindInName() {
    return ScriptRunSpec.KIND;
  }

  @Override
  public Optional<Encoder> encoder() {
    return Optional.empty();
  }

  @Override
  public List<String> settingNames() {
    Stream<String> own = script.config().keySet().stream().map(CONFIG::concat);
    return Stream.concat(Stream.of("command", "commit"), own).toList();
  }

  @Override
  public @Nullable Object setting(String name) {
    return switch (name) {
      case "command" -> script.spec().commandLine();
      case "commit" -> script.spec().commit();
      default ->
          name.startsWith(CONFIG) ? script.config().get(name.substring(CONFIG.length())) : null;
    };
  }

  /** The figures of a script that stand beside those of trainings are accuracies. */
  @Override
  public ScoreMetric scoreMetric() {
    return ScoreMetric.ACCURACY;
  }
}
