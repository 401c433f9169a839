package io.trainyard.engine.onnx;

import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.encoder.WeightsFile;
import io.trainyard.engine.archive.StoredZipWriter;
import io.trainyard.engine.encoder.WeightsSource;
import io.trainyard.engine.export.KindExport;
import io.trainyard.engine.export.OnnxInputs;
import io.trainyard.engine.export.OnnxRefusedException;
import io.trainyard.engine.export.Templates;
import io.trainyard.engine.model.ModelKinds;
import io.trainyard.engine.model.ModelParameters;
import io.trainyard.engine.model.ModelProvenance;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import onnx.Onnx.ModelProto;

/**
 * Writes a zip with a model in ONNX format, a README that shows how to use it, and the example
 * programs of that README. It is thread-safe.
 */
public final class OnnxPackage {
  private OnnxPackage() {}

  /**
   * Writes the zip without closing the stream. The same model always gives the same bytes.
   *
   * @param preparation how the model's items are made from rows or pictures
   * @param weights is asked only for a model with an encoder, and before anything is written
   * @throws OnnxRefusedException before anything is written, if the kind of data has no ONNX export
   */
  public static void write(
      ModelParameters model, Preparation preparation, WeightsSource weights, OutputStream to)
      throws IOException {
    write(model, ModelKinds.export(model.provenance(), preparation), weights, to);
  }

  static void write(ModelParameters model, KindExport kind, WeightsSource weights, OutputStream to)
      throws IOException {
    OnnxInputs inputs = kind.onnx();
    ModelProto graph = OnnxConverter.of(model, inputs, weights);
    Templates templates = OnnxReadme.templates(model, inputs, graph);
    Map<String, Path> tokenizer = tokenizer(model.provenance(), weights);
    StoredZipWriter zip = new StoredZipWriter(to);
    zip.add("model.onnx", graph::writeTo);
    zip.add("README.md", templates.fill("onnx-readme.md"));
    for (String program : List.of("classify.py", "classify.mjs", "Classify.java")) {
      zip.add(program, templates.fill("tested/" + program));
    }
    addFilesOfPrograms(zip, inputs, tokenizer);
    zip.finish();
  }

  /** Returns the tokenizer file of the model's encoder by its name, if it has one. */
  static Map<String, Path> tokenizer(ModelProvenance provenance, WeightsSource weights)
      throws IOException {
    List<WeightsFile> files =
        Encoder.of(provenance.hyperparameters()).map(Encoder::files).orElse(List.of());
    return files.size() < 2 ? Map.of() : Map.of(files.get(1).name(), weights.path(files.get(1)));
  }

  static void addFilesOfPrograms(
      StoredZipWriter zip, OnnxInputs inputs, Map<String, Path> tokenizer) throws IOException {
    for (Map.Entry<String, Path> file : tokenizer.entrySet()) {
      zip.add(file.getKey(), out -> Files.copy(file.getValue(), out));
    }
    for (Map.Entry<String, String> file : inputs.files().entrySet()) {
      zip.add(file.getKey(), file.getValue());
    }
  }
}
