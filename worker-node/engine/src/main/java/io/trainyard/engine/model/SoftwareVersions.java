package io.trainyard.engine.model;

import java.util.Objects;
import org.deeplearning4j.nn.multilayer.MultiLayerNetwork;

/** The versions of the software that trained a model, with operating system and processor. */
public record SoftwareVersions(String trainyard, String dl4j, String java, String system) {
  private static final String DL4J = "1.0.0-M2.1";

  public static SoftwareVersions current() {
    return new SoftwareVersions(
        versionOf(SoftwareVersions.class, "development"),
        versionOf(MultiLayerNetwork.class, DL4J),
        Runtime.version().toString(),
        System.getProperty("os.name") + " " + System.getProperty("os.arch"));
  }

  /** Classes that are loaded from a folder instead of a jar have no version. */
  private static String versionOf(Class<?> type, String otherwise) {
    return Objects.requireNonNullElse(type.getPackage().getImplementationVersion(), otherwise);
  }
}
