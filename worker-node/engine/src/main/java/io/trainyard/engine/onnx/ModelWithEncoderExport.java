package io.trainyard.engine.onnx;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.engine.archive.StoredZipWriter;
import io.trainyard.engine.encoder.Embedding;
import io.trainyard.engine.encoder.WeightsSource;
import io.trainyard.engine.export.OnnxInputs;
import io.trainyard.engine.export.OnnxRefusedException;
import io.trainyard.engine.export.Templates;
import io.trainyard.engine.model.ModelFile;
import io.trainyard.engine.model.ModelKinds;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.model.ModelReadme;
import io.trainyard.engine.model.ModelWithoutItems;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import onnx.Onnx.ModelProto;

/**
 * Exports a model that has an {@link Embedding} for use without Trainyard. The zip has the entries
 * of the model file, which plain DL4J opens, {@code encoder.onnx}, and a program that runs both. It
 * is thread-safe.
 */
public final class ModelWithEncoderExport {
  private ModelWithEncoderExport() {}

  /**
   * Writes the zip without closing the stream. The same model always gives the same bytes.
   *
   * @param modelFile a stored model whose provenance has an embedding
   * @param preparation how the model's items are made from rows or pictures
   * @param weights is asked before anything is written
   * @throws OnnxRefusedException before anything is written, if the kind of data has no ONNX export
   */
  public static void write(
      Path modelFile, Preparation preparation, WeightsSource weights, OutputStream to)
      throws IOException {
    ModelProvenance stored = ModelFile.check(modelFile);
    ModelProvenance provenance =
        stored.preparation() == null ? stored : stored.withPreparation(preparation);
    OnnxInputs inputs = ModelKinds.export(provenance, preparation).onnx();
    ModelProto encoder =
        OnnxConverter.encoder(provenance, inputs, weights.with(ModelFile.readAdapters(modelFile)));
    Map<String, Path> tokenizer = OnnxPackage.tokenizer(provenance, weights);
    Templates templates =
        Templates.beside(ModelWithEncoderExport.class, "encoder/")
            .over(OnnxReadme.templates(provenance, null, inputs));
    StoredZipWriter zip = new StoredZipWriter(to);
    Set<String> entries = ModelWithoutItems.copyAllButReadme(modelFile, provenance, zip);
    zip.add(
        "README.md",
        templates.fill("encoder-readme.md")
            + ModelReadme.end(entries, ModelFile.readAssessment(modelFile, JsonNode.class)));
    zip.add("Classify.java", templates.fill("Classify.java"));
    zip.add("encoder.onnx", encoder::writeTo);
    OnnxPackage.addFilesOfPrograms(zip, inputs, tokenizer);
    zip.finish();
  }
}
