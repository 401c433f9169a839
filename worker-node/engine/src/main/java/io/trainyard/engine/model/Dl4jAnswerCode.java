package io.trainyard.engine.model;

import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.engine.targets.Temperature;

/**
 * The parts of programs for plain DL4J that depend on what a model answers. The programs have a
 * variable {@code network} with the first network, and call the answer {@code output}.
 */
public record Dl4jAnswerCode(ModelProvenance model) {

  /** Prints a class in a program that has the list {@code labels}. */
  static final String PRINT_LABEL =
      "System.out.println(labels.get(output.argMax(1).getInt(0)) + \" \" + output.maxNumber());";

  private static final String NETWORKS =
      """

          var networks = new java.util.ArrayList<>(java.util.List.of(network));
          for (int i = 2; i <= %d; i++) {
            networks.add(network.clone());
            networks.get(i - 1).setParams(%s);
          }\
      """;

  private static final String ANSWER =
      """

          java.util.function.UnaryOperator<org.nd4j.linalg.api.ndarray.INDArray> respond = given -> {
            var mean = %s;
            return %s;
          };\
      """;

  private static final String MEAN =
      "networks.stream().map(one -> one.output(given)).reduce((a, b) -> a.add(b)).get().div(networks.size())";

  private static final String CALIBRATED =
      "org.nd4j.linalg.ops.transforms.Transforms.softmax(\n"
          + "          org.nd4j.linalg.ops.transforms.Transforms.log(mean.add(%s)).div(%s))";

  /** Reads the parameters of network i from the zip that is the first argument. */
  private static final String FROM_ZIP =
      "org.nd4j.linalg.factory.Nd4j.read(java.net.URI.create(\n"
          + "          \"jar:\" + new java.io.File(args[0]).toURI() + \"!/coefficients-\" + i + \".bin\").toURL().openStream())";

  /** What follows the statement that loads the first network from a zip; may be empty. */
  String setUp() {
    return setUp(FROM_ZIP);
  }

  /** The same with an expression for the parameters of network {@code i}. */
  public String setUp(String parameters) {
    if (isPlain()) {
      return "";
    }
    boolean several = model.networkCount() > 1;
    Double temperature = model.temperature();
    return (several ? NETWORKS.formatted(model.networkCount(), parameters) : "")
        + ANSWER.formatted(
            several ? MEAN : "network.output(given)",
            temperature == null
                ? "mean"
                : CALIBRATED.formatted(Temperature.MIN_PROBABILITY, temperature));
  }

  /** The method that turns an input into the output. */
  public String method() {
    return isPlain() ? "network.output" : "respond.apply";
  }

  private boolean isPlain() {
    return model.networkCount() == 1 && model.temperature() == null;
  }

  /** The statements that print the output: the given ones for classes. */
  public String print(String forClasses) {
    NumberLabel label = NumberLabel.of(model.preparation());
    return label == null ? forClasses : printNumber(label.targets(), model.rangeMargin());
  }

  private static String printNumber(NumberLabel.Targets targets, double margin) {
    String limited = "Math.max(" + targets.least() + ", Math.min(" + targets.most() + ", %s))";
    String x =
        targets.mean() + " + " + targets.deviation() + " * " + limited.formatted("centre + shift");
    return """
        double centre = %s;
              System.out.println(java.util.stream.DoubleStream.of(0, -%s, %s)
                  .mapToObj(shift -> "" + (%s))
                  .collect(java.util.stream.Collectors.joining(" ")));"""
        .formatted(
            limited.formatted("output.getDouble(0, 0)"),
            margin,
            margin,
            targets.logOffset() == null ? x : "Math.exp(" + x + ") - " + targets.logOffset());
  }

  /** Fills {setUp}, {method} and {print} of a program. */
  String complete(String program, String printClass) {
    return program
        .replace("{setUp}", setUp())
        .replace("{method}", method())
        .replace("{print}", print(printClass));
  }
}
