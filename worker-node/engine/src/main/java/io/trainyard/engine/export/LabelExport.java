package io.trainyard.engine.export;

import io.trainyard.engine.graph.OnnxGraph;

/** How one model is used without Trainyard, as far as that depends on what it predicts. */
public interface LabelExport {
  /** Adds the outputs, given the calibrated mean answer of the networks. */
  void addOutputs(OnnxGraph graph, String outputs);

  /**
   * For the READMEs, it has {@code purpose.md}, {@code about-answer.md} and the values {@code
   * printed} and {@code contained}. For programs with ONNX, it has {@code result.py}, {@code
   * result.mjs}, {@code result.java}, {@code variables.java} and the value {@code variables}. For
   * those with DL4J, it has {@code print.java}, {@code print-row.java} and {@code
   * print-unpacked.java}, which differ in where they find the names of the labels.
   */
  Templates templates();

  /** Whether the assessment has labels of single items, which a download must leave out. */
  boolean assessmentRevealsItems();
}
