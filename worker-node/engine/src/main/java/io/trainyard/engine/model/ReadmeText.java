package io.trainyard.engine.model;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.NumberLabel;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Set;

/** The parts that the READMEs in model files share. */
public final class ReadmeText {
  private static final String START =
      """
      # %s model, trained by Trainyard

      %s `provenance.json` records how the model was trained: the dataset (by the SHA-256 of its
      manifest), the preparation of its items, the hyperparameters with the seed, the software versions, and the
      number of epochs and iterations.

      """;

  private static final String PROGRAM =
      """

      ## Use the model without Trainyard

      You need JDK 17 or later, with `org.deeplearning4j:deeplearning4j-core` and
      `org.nd4j:nd4j-native-platform`, both version %s, on the class path. Save this program as `Classify.java`
      and run it:

      ```
      java -cp CLASSPATH Classify.java %s
      ```

      It prints %s for each %s.

      ```java
      %s```
      """;

  private static final String CLASSES =
      """
      This model distinguishes %d classes. `labels.txt` lists their names, one per line, in the order of the
      model's outputs.""";

  private static final String SEVERAL_NETWORKS =
      """
      - `coefficients-2.bin` and so on have the parameters of further networks with the same configuration. The
        model's answer is the mean of all their answers; DL4J by itself opens only the first network.
      """;

  private static final String FAMILIARITY =
      """
      - `familiarity.json` summarises the training data: the lowest and highest value of each column, or means of at
        least five items. Trainyard and the export to ONNX use it to mark unfamiliar items. Plain DL4J does neither
        that, nor does it apply a stored threshold.
      """;

  private static final String ASSESSMENT =
      """
      - `assessment.json` says how good the model is. It names items by their positions in the dataset.
      """;

  private ReadmeText() {}

  static String start(ModelProvenance provenance) {
    return START.formatted(provenance.model(), purpose(provenance));
  }

  /** The sentences about what a model answers. */
  public static String purpose(ModelProvenance provenance) {
    return NumberLabel.of(provenance.preparation()) == null
        ? CLASSES.formatted(provenance.classes())
        : "This model predicts a number, %s. `labels.txt` has its name."
            .formatted(Words.safe(provenance.labels().get(0)));
  }

  /** What the programs print, as part of a sentence. */
  public static String printed(ModelProvenance provenance) {
    return NumberLabel.of(provenance.preparation()) == null
        ? "the most probable class and its probability"
        : "the prediction and the ends of its range";
  }

  /** The section about those entries of a model file that not every file has; may be empty. */
  public static String otherEntries(Set<String> entries) {
    StringBuilder list = new StringBuilder();
    if (entries.contains(ModelFile.coefficients(1))) {
      list.append(SEVERAL_NETWORKS);
    }
    if (entries.contains(ModelFile.FAMILIARITY)) {
      list.append(FAMILIARITY);
    }
    if (entries.contains(Attachment.ASSESSMENT.entry())) {
      list.append(ASSESSMENT);
    }
    return list.isEmpty() ? "" : "\n## Other files\n" + list;
  }

  /**
   * The section with the program.
   *
   * @param arguments of the program, for people
   * @param item what the program prints a line for
   */
  static String program(ModelProvenance provenance, String arguments, String item, String code) {
    return PROGRAM.formatted(
        provenance.versions().dl4j(), arguments, printed(provenance), item, code);
  }

  /** The source code of a program from the resources. */
  static String code(String resource) {
    try (InputStream in = ReadmeText.class.getResourceAsStream(resource)) {
      return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
