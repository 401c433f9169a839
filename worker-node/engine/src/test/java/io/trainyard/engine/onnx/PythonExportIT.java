package io.trainyard.engine.onnx;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.engine.encoder.PublishedWeights;
import io.trainyard.engine.encoder.WeightsSource;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the Python program of an export with the real weights and the real onnxruntime. */
@Tag("long")
class PythonExportIT {
  @TempDir Path folder;

  @ParameterizedTest
  @EnumSource(Encoder.class)
  void theProgramGivesTrainyardsAnswer(Encoder encoder) throws Exception {
    boolean pictures = encoder.input() == Encoder.Input.PICTURES;
    List<String> command = new ArrayList<>(List.of(PublishedWeights.python(), "classify.py"));
    EncodedSample sample =
        pictures
            ? EncodedSample.photo(encoder, folder)
            : EncodedSample.row(encoder.key(), List.of(TableSample.number("stars", 3, 1)));
    command.addAll(sample.arguments());
    WeightsSource weights = new PublishedWeights();
    sample.exportTo(folder, weights);

    String printed = new String(ExampleRuns.run(folder, command), StandardCharsets.UTF_8).strip();

    // A pixel that lies between two values may be rounded to the other one.
    ExampleRuns.assertAnswer(
        printed, sample.probabilities(weights), sample.model(), pictures ? 2e-3 : 1e-4);
  }
}
