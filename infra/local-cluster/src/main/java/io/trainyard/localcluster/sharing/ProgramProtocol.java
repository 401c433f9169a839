package io.trainyard.localcluster.sharing;

import io.trainyard.contract.codec.DataFormat;
import java.util.Objects;

/**
 * What decides whether a computer can work in a cluster: both need the same {@link DataFormat}.
 *
 * @param version only for messages
 * @param newest the format of the program
 * @param oldestCluster the least {@code newest} of a cluster in which its workers can work
 */
public record ProgramProtocol(String version, int newest, int oldestCluster) {
  static final ProgramProtocol UNSTATED = new ProgramProtocol("0.3.0 or earlier", 3, 2);

  public static final String OTHER_VERSION = "This computer has Trainyard ";

  static final ProgramProtocol OWN =
      new ProgramProtocol(
          Objects.requireNonNullElse(
              ProgramProtocol.class.getPackage().getImplementationVersion(), "(development build)"),
          DataFormat.CURRENT,
          DataFormat.CURRENT);

  /** Throws if the computer cannot work in a cluster of this program. */
  void admit(ProgramProtocol computer) {
    if (computer.newest != newest) {
      throw refusal(computer, computer.newest < newest ? "this computer" : "the sharing computer");
    }
  }

  GatewayRefusal refusal(ProgramProtocol computer, String older) {
    return new GatewayRefusal(
        OTHER_VERSION
            + "%s, which cannot work with the cluster's %s; upgrade %s."
                .formatted(computer.version, version, older));
  }
}
