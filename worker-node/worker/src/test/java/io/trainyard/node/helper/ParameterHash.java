package io.trainyard.node.helper;

import io.trainyard.engine.model.Network;
import io.trainyard.system.file.Digests;
import java.nio.ByteBuffer;
import java.util.HexFormat;

/** The SHA-256 of a network's parameters, in hex. */
public final class ParameterHash {
  private ParameterHash() {}

  public static String of(Network network) {
    float[] parameters = network.parameters();
    ByteBuffer bytes = ByteBuffer.allocate(parameters.length * Float.BYTES);
    bytes.asFloatBuffer().put(parameters);
    return HexFormat.of().formatHex(Digests.sha256().digest(bytes.array()));
  }
}
