package io.trainyard.engine.export;

import io.trainyard.engine.graph.OnnxGraph;

/** The part of a model's export that depends on its task, such as classification or regression. */
public interface LabelExport {
  /**
   * Adds the graph's outputs, given the mean outputs of the networks after any temperature scaling,
   * or a detector's logits.
   */
  void addOutputs(OnnxGraph graph, String outputs);

  /**
   * Returns the templates of this task. READMEs need {@code purpose.md}, {@code about-answer.md}
   * and the values {@code printed} and {@code contained}. Programs with ONNX need {@code
   * result.py}, {@code result.mjs}, {@code result.java}, {@code variables.java} and the value
   * {@code variables}. Programs with DL4J need {@code print.java}, {@code print-row.java} and
   * {@code print-unpacked.java}, which differ in where they find the names of the labels.
   */
  Templates templates();

  /**
   * Returns whether the assessment contains labels of single items, which a download must leave
   * out.
   */
  boolean assessmentRevealsItems();
}
