package io.trainyard.contract.run;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.script.ScriptSpec;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The submission of a user's script. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonDeserialize // Without this, it would inherit the reader of RunSpec.
public record ScriptRunSpec(
    ScriptSpec script, @Nullable String name, List<String> tags, @Nullable String submittedBy)
    implements RunSpec {
  static final String KIND = "script";

  public ScriptRunSpec {
    tags = List.copyOf(tags);
  }

  @Override
  public ScriptRunSpec withName(String newName) {
    return new ScriptRunSpec(script, newName, tags, submittedBy);
  }

  @Override
  public ScriptRunSpec by(@Nullable String person) {
    return new ScriptRunSpec(script, name, tags, person);
  }

  @Override
  public String kindInName() {
    return KIND;
  }

  @Override
  public Optional<Encoder> encoder() {
    return Optional.empty();
  }
}
