package io.trainyard.localcluster.sharing;

import io.trainyard.contract.codec.RecordCodec;
import java.util.Objects;

/**
 * What decides whether a computer can work in a cluster. Versions may differ as long as the
 * computer's workers understand every record that the master may send.
 *
 * @param version only for messages
 * @param newest the newest protocol of records that the program understands and sends
 * @param oldestCluster the least {@code newest} of a cluster in which its workers can work
 */
public record ProgramProtocol(String version, int newest, int oldestCluster) {
  /**
   * Releases up to 0.3.0 state no protocol and cannot be told apart, so all count as the last of
   * them. An older one trains until it is offered a newer task, and then reports UPGRADE NEEDED.
   */
  static final ProgramProtocol UNSTATED = new ProgramProtocol("0.3.0 or earlier", 3, 2);

  /** A master sends later records only from the first script on. */
  private static final int NEEDED_WITHOUT_SCRIPTS = 3;

  public static final String OTHER_VERSION = "This computer has Trainyard ";

  /** The protocol of this program. Sharing was introduced with protocol 2. */
  static final ProgramProtocol OWN =
      new ProgramProtocol(
          Objects.requireNonNullElse(
              ProgramProtocol.class.getPackage().getImplementationVersion(), "(development build)"),
          RecordCodec.NEWEST_PROTOCOL,
          2);

  /** Throws if the computer cannot work in a cluster of this program. */
  void admit(ProgramProtocol computer) {
    if (computer.newest < Math.min(newest, NEEDED_WITHOUT_SCRIPTS)) {
      throw refusal(computer, "this computer");
    }
    if (computer.oldestCluster > newest) {
      throw refusal(computer, "the sharing computer");
    }
  }

  GatewayRefusal refusal(ProgramProtocol computer, String older) {
    return new GatewayRefusal(
        OTHER_VERSION
            + "%s, which cannot work with the cluster's %s; upgrade %s."
                .formatted(computer.version, version, older));
  }
}
