package io.trainyard.engine.onnx;

import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.model.PredictedNumber;
import io.trainyard.contract.model.Remarks;
import io.trainyard.engine.model.ModelParameters;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Ends the example programs: they ask the model and print one line with its answer. */
record AnswerCode(ModelParameters model) {

  private static final String PYTHON =
      """
      model = onnxruntime.InferenceSession("model.onnx")
      %s = model.run(None, inputs)
      print(%s)
      """;

  private static final String JAVA_SCRIPT =
      """
      const model = await ort.InferenceSession.create("model.onnx");
      const answer = await model.run(inputs);
      const [%s] = model.outputNames.map((name) => answer[name].data);
      console.log(%s);
      """;

  private static final String JAVA =
      """
          var answer = runtime.createSession("model.onnx").run(inputs);
      %s    System.out.println(%s);
      """;

  private static final String JAVA_CLASS =
      """
          String label = ((String[]) answer.get(0).getValue())[0];
          float[] probabilities = ((float[][]) answer.get(1).getValue())[0];
      """;

  private static final String JAVA_NUMBER =
      "    double %s = ((double[][]) answer.get(%d).getValue())[0][0];\n";

  private static final String JAVA_MARK =
      "    boolean unfamiliar = ((boolean[]) answer.get(%d).getValue())[0];\n";

  ExamplePrograms addTo(ExamplePrograms beginnings) {
    String outputs = String.join(", ", answers()) + ifTest(", " + Remarks.UNFAMILIAR);
    return beginnings.followedBy(
        PYTHON.formatted(
            outputs, python() + ifTest(", *[\"unfamiliar\"] if unfamiliar[0] else []")),
        JAVA_SCRIPT.formatted(
            outputs, javaScript() + ifTest(", ...(unfamiliar[0] ? [\"unfamiliar\"] : [])")),
        JAVA.formatted(
            javaVariables() + ifTest(JAVA_MARK.formatted(answers().size())),
            java() + ifTest("\n        + (unfamiliar ? \" unfamiliar\" : \"\")")));
  }

  private List<String> answers() {
    return isNumber() ? PredictedNumber.COLUMNS : List.of("label", "probabilities");
  }

  private boolean isNumber() {
    return NumberLabel.of(model.provenance().preparation()) != null;
  }

  private String ifTest(String code) {
    return model.familiarity() == null ? "" : code;
  }

  /** As the graph compares it. */
  private double threshold() {
    return Objects.requireNonNull(model.threshold()).floatValue();
  }

  private String python() {
    if (isNumber()) {
      return "prediction[0, 0], low[0, 0], high[0, 0]";
    }
    return model.threshold() == null
        ? "label[0], probabilities[0].max()"
        : "label[0], probabilities[0, int(probabilities[0, 1] >= %s)]".formatted(threshold());
  }

  private String javaScript() {
    if (isNumber()) {
      return "prediction[0], low[0], high[0]";
    }
    return model.threshold() == null
        ? "label[0], Math.max(...probabilities)"
        : "label[0], probabilities[probabilities[1] >= %s ? 1 : 0]".formatted(threshold());
  }

  private String javaVariables() {
    return isNumber()
        ? IntStream.range(0, answers().size())
            .mapToObj(i -> JAVA_NUMBER.formatted(answers().get(i), i))
            .collect(Collectors.joining())
        : JAVA_CLASS;
  }

  private String java() {
    if (isNumber()) {
      return "prediction + \" \" + low + \" \" + high";
    }
    return model.threshold() == null
        ? "label + \" \"\n        + IntStream.range(0, probabilities.length).mapToDouble(i -> probabilities[i]).max().getAsDouble()"
        : "label + \" \" + probabilities[probabilities[1] >= %s ? 1 : 0]".formatted(threshold());
  }
}
