package io.trainyard.engine.onnx;

import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.engine.archive.StoredZipWriter;
import io.trainyard.engine.encoder.WeightsSource;
import io.trainyard.engine.model.ModelFile;
import io.trainyard.engine.model.ModelProvenance;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import onnx.Onnx.ModelProto;

/**
 * Writes a model that has an {@link Embedding} so that it can be used alone: the entries of its
 * file, which plain DL4J opens, with {@code encoder.onnx} and a program that runs both.
 * Thread-safe.
 */
public final class ModelWithEncoder {
  private static final String README = "README.md";

  private static final String TEXT =
      """
      # %s model behind an encoder, trained by Trainyard

      This model distinguishes %d classes in two steps. `encoder.onnx` turns an item into %d numbers, and the
      DL4J network in this zip turns these into probabilities. `labels.txt` lists the classes, one per line, in
      the order of the network's outputs. `provenance.json` records how the model was trained.
      `trainyard model export --format onnx` gives both steps as one graph, also for Python and JavaScript.

      | `encoder.onnx` | name | type | shape |
      |---|---|---|---|
      %s

      %s

      ## Use the model without Trainyard

      You need JDK 17 or later, and these libraries with their dependencies on the class path:
      `org.deeplearning4j:deeplearning4j-core:%s`, `org.nd4j:nd4j-native-platform:%s`,
      `com.microsoft.onnxruntime:onnxruntime:%s`%s. Unpack this zip and run in its folder:

      ```
      java -cp CLASSPATH Classify.java%s
      ```

      It prints the most probable class and its probability.

      ```java
      %s```
      """;

  /** Takes the place of the lines that ask the whole graph in the program for ONNX. */
  private static final String ANSWER =
      """
          var features = org.nd4j.linalg.factory.Nd4j.createFromArray((float[][]) answer.get(0).getValue());
          var network = new org.deeplearning4j.nn.multilayer.MultiLayerNetwork(
              org.deeplearning4j.nn.conf.MultiLayerConfiguration.fromJson(
                  java.nio.file.Files.readString(java.nio.file.Path.of("configuration.json"))),
              org.nd4j.linalg.factory.Nd4j.readBinary(new java.io.File("coefficients.bin")));
          var output = network.output(features);
          var labels = java.nio.file.Files.readAllLines(java.nio.file.Path.of("labels.txt"));
          System.out.println(labels.get(output.argMax(1).getInt(0)) + " " + output.maxNumber());
      """;

  private ModelWithEncoder() {}

  /**
   * Writes the zip without closing the stream. The same model always gives the same bytes.
   *
   * @param modelFile a stored model whose provenance has an embedding
   * @param preparation how the model's items are made from rows or pictures
   * @param weights asked before anything is written
   */
  public static void write(
      Path modelFile, Preparation preparation, WeightsSource weights, OutputStream to)
      throws IOException {
    ModelProvenance provenance = ModelFile.check(modelFile);
    ModelProto encoder = OnnxConverter.encoder(provenance, preparation, weights);
    Map<String, Path> tokenizer = OnnxPackage.tokenizer(provenance, weights);
    String program = program(OnnxPackage.programs(provenance, preparation).java());
    StoredZipWriter zip = new StoredZipWriter(to);
    copyAllButReadme(modelFile, zip);
    OnnxPackage.add(zip, README, readme(provenance, preparation, program));
    OnnxPackage.add(zip, "Classify.java", program);
    zip.add("encoder.onnx", encoder::writeTo);
    OnnxPackage.addFilesOfPrograms(zip, preparation, tokenizer);
    zip.finish();
  }

  private static void copyAllButReadme(Path modelFile, StoredZipWriter zip) throws IOException {
    try (ZipFile model = new ZipFile(modelFile.toFile())) {
      for (ZipEntry entry : model.stream().filter(e -> !e.getName().equals(README)).toList()) {
        zip.add(
            entry.getName(),
            out -> {
              try (InputStream in = model.getInputStream(entry)) {
                in.transferTo(out);
              }
            });
      }
    }
  }

  private static String program(String forOnnx) {
    StringBuilder program = new StringBuilder(forOnnx);
    int answer = program.lastIndexOf("    float[] probabilities = ");
    program.replace(answer, program.indexOf("  }\n", answer), ANSWER);
    int file = program.lastIndexOf("model.onnx", answer);
    return program.replace(file, file + "model".length(), "encoder").toString();
  }

  private static String readme(
      ModelProvenance provenance, Preparation preparation, String program) {
    boolean tokens =
        Encoder.of(provenance.hyperparameters())
            .filter(e -> e.input() == Encoder.Input.TEXTS)
            .isPresent();
    return TEXT.formatted(
        provenance.model(),
        provenance.classes(),
        provenance.layout().itemShape().size(),
        OnnxReadme.inputRows(provenance, preparation),
        OnnxReadme.aboutItems(provenance, preparation),
        provenance.versions().dl4j(),
        provenance.versions().dl4j(),
        OnnxReadme.ONNX_RUNTIME,
        tokens ? ", " + OnnxReadme.TOKENIZERS : "",
        OnnxReadme.argument(provenance, preparation),
        program);
  }
}
