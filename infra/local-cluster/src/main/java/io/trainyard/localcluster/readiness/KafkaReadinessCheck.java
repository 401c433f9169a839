package io.trainyard.localcluster.readiness;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.trainyard.localcluster.ServiceLogin;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;

/**
 * A broker is ready when its answer to a Metadata request, version 8, lists the broker itself. The
 * controller admits a broker some time after the broker's socket opens, and only then is it listed.
 *
 * @param clusterId Kafka's id of this cluster
 */
record KafkaReadinessCheck(
    ServiceConnection connection, int brokerId, String clusterId, ServiceLogin login)
    implements ReadinessCheck {
  private static final int METADATA = 3;
  private static final int METADATA_VERSION = 8;
  private static final int SASL_HANDSHAKE = 17;
  private static final int SASL_HANDSHAKE_VERSION = 1;
  private static final int SASL_AUTHENTICATE = 36;
  private static final int CORRELATION = 77;
  private static final String CLIENT = "trainyard-probe";
  private static final int LONGEST_ANSWER = 1 << 20;

  @Override
  public void reset() {
    connection.close();
  }

  @Override
  public boolean isReady() {
    return connection.succeeds(
        (in, out) ->
            isAccepted(in, out, SASL_HANDSHAKE, SASL_HANDSHAKE_VERSION, mechanism())
                && isAccepted(in, out, SASL_AUTHENTICATE, 0, login.saslPlain()),
        (in, out) -> {
          send(out, METADATA, METADATA_VERSION, allBrokers());
          return isListed(answer(in));
        });
  }

  /** Sends a request of the login. Its answer begins with an error code, which is 0 for success. */
  private static boolean isAccepted(
      DataInputStream in, DataOutputStream out, int request, int version, byte[] body)
      throws IOException {
    send(out, request, version, body);
    return answer(in).readShort() == 0;
  }

  /** Sends a request with header version 1. */
  private static void send(DataOutputStream out, int request, int version, byte[] body)
      throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream message = new DataOutputStream(bytes);
    message.writeShort(request);
    message.writeShort(version);
    message.writeInt(CORRELATION);
    message.writeShort(CLIENT.length());
    message.write(CLIENT.getBytes(US_ASCII));
    message.write(body);
    out.writeInt(bytes.size());
    out.write(bytes.toByteArray());
  }

  private static byte[] mechanism() {
    return new byte[] {0, 5, 'P', 'L', 'A', 'I', 'N'};
  }

  /** Returns a request body with no topics and all three flags off. */
  private static byte[] allBrokers() {
    return new byte[Integer.BYTES + 3];
  }

  /** Reads the next answer, up to its body. */
  private static DataInputStream answer(DataInputStream in) throws IOException {
    int length = in.readInt();
    if (length > LONGEST_ANSWER || in.readInt() != CORRELATION) {
      throw new IOException("this is no answer of a Kafka broker");
    }
    return new DataInputStream(new ByteArrayInputStream(in.readNBytes(length - Integer.BYTES)));
  }

  private boolean isListed(DataInputStream metadata) throws IOException {
    metadata.readInt(); // throttle time
    boolean listed = false;
    for (int brokers = metadata.readInt(); brokers > 0; brokers--) {
      listed |= metadata.readInt() == brokerId;
      text(metadata); // host
      metadata.readInt(); // port
      text(metadata); // rack
    }
    return listed && clusterId.equals(text(metadata));
  }

  /** A missing text has the length -1. */
  private static String text(DataInputStream in) throws IOException {
    return new String(in.readNBytes(Math.max(0, in.readShort())), US_ASCII);
  }
}
