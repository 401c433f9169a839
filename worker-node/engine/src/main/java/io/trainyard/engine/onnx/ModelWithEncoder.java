package io.trainyard.engine.onnx;

import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.engine.archive.StoredZipWriter;
import io.trainyard.engine.encoder.WeightsSource;
import io.trainyard.engine.model.Dl4jAnswerCode;
import io.trainyard.engine.model.ModelFile;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.model.ModelWithoutItems;
import io.trainyard.engine.model.ReadmeText;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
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

      %s `provenance.json` records how the model was trained.
      The model has two steps: `encoder.onnx` turns an item into %d numbers, and the DL4J network in this zip turns
      these into the answer.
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

      It prints %s.

      ```java
      %s```
      """;

  private static final String ANSWER =
      """
          var answer = runtime.createSession("encoder.onnx").run(inputs);
          var features = org.nd4j.linalg.factory.Nd4j.createFromArray((float[][]) answer.get(0).getValue());
          var network = new org.deeplearning4j.nn.multilayer.MultiLayerNetwork(
              org.deeplearning4j.nn.conf.MultiLayerConfiguration.fromJson(
                  java.nio.file.Files.readString(java.nio.file.Path.of("configuration.json"))),
              org.nd4j.linalg.factory.Nd4j.readBinary(new java.io.File("coefficients.bin")));%s
          var output = %s(features);
          %s
      """;

  private static final String FURTHER_PARAMETERS =
      "org.nd4j.linalg.factory.Nd4j.readBinary(new java.io.File(\"coefficients-\" + i + \".bin\"))";

  private static final String PRINT_CLASS =
      """
      var labels = java.nio.file.Files.readAllLines(java.nio.file.Path.of("labels.txt"));
          System.out.println(labels.get(output.argMax(1).getInt(0)) + " " + output.maxNumber());""";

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
    String program = program(provenance, preparation);
    StoredZipWriter zip = new StoredZipWriter(to);
    Set<String> entries = ModelWithoutItems.copyAllButReadme(modelFile, provenance, zip);
    OnnxPackage.add(
        zip, README, readme(provenance, preparation, program) + ReadmeText.otherEntries(entries));
    OnnxPackage.add(zip, "Classify.java", program);
    zip.add("encoder.onnx", encoder::writeTo);
    OnnxPackage.addFilesOfPrograms(zip, preparation, tokenizer);
    zip.finish();
  }

  private static String program(ModelProvenance provenance, Preparation preparation) {
    Dl4jAnswerCode code = new Dl4jAnswerCode(provenance);
    String answer =
        ANSWER.formatted(code.setUp(FURTHER_PARAMETERS), code.method(), code.print(PRINT_CLASS));
    return OnnxPackage.beginnings(provenance, preparation).followedBy("", "", answer).wholeJava();
  }

  private static String readme(
      ModelProvenance provenance, Preparation preparation, String program) {
    boolean tokens =
        Encoder.of(provenance.hyperparameters())
            .filter(e -> e.input() == Encoder.Input.TEXTS)
            .isPresent();
    return TEXT.formatted(
        provenance.model(),
        ReadmeText.purpose(provenance),
        provenance.layout().itemShape().size(),
        OnnxReadme.inputRows(provenance, preparation),
        OnnxReadme.aboutItems(provenance, preparation),
        provenance.versions().dl4j(),
        provenance.versions().dl4j(),
        OnnxReadme.ONNX_RUNTIME,
        tokens ? ", " + OnnxReadme.TOKENIZERS : "",
        OnnxReadme.argument(provenance, preparation),
        ReadmeText.printed(provenance),
        program);
  }
}
