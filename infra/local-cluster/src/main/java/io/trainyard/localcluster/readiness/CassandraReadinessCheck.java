package io.trainyard.localcluster.readiness;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.trainyard.localcluster.ServiceLogin;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;

/**
 * A Cassandra node is ready when it answers a query in the native protocol, version 4, and knows
 * all other nodes. Two nodes that have not met would each report the other's data as missing.
 *
 * @param peers the number of other nodes in the ring
 * @param folder the folder of this node's commit log
 */
record CassandraReadinessCheck(
    ServiceConnection connection, int peers, String folder, ServiceLogin login)
    implements ReadinessCheck {
  private static final byte REQUEST = 4;
  private static final byte STARTUP = 1;
  private static final byte AUTHENTICATE = 3;
  private static final byte QUERY = 7;
  private static final byte RESULT = 8;
  private static final byte AUTH_RESPONSE = 15;
  private static final byte AUTH_SUCCESS = 16;
  private static final int ROWS = 2;
  private static final int ONE_TABLE = 1;
  private static final int CONSISTENCY_ONE = 1;
  private static final int LONGEST_ANSWER = 1 << 20;
  private static final String FOLDER =
      "SELECT value FROM system_views.settings WHERE name = 'commitlog_directory'";
  private static final String PEERS = "SELECT peer FROM system.peers_v2";

  @Override
  public void reset() {
    connection.close();
  }

  @Override
  public boolean isReady() {
    return connection.succeeds(
        (in, out) -> {
          ask(in, out, STARTUP, startup(), AUTHENTICATE);
          ask(in, out, AUTH_RESPONSE, login.saslPlain(), AUTH_SUCCESS);
          return true;
        },
        (in, out) -> {
          DataInputStream own = ask(in, out, QUERY, query(FOLDER), RESULT);
          return rows(own) == 1
              && folder.equals(text(own))
              && rows(ask(in, out, QUERY, query(PEERS), RESULT)) >= peers;
        });
  }

  /**
   * Sends a request and returns the body of the answer.
   *
   * @throws IOException if the answer has another type than this
   */
  private static DataInputStream ask(
      DataInputStream in, DataOutputStream out, byte request, byte[] body, byte answer)
      throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream frame = new DataOutputStream(bytes);
    frame.writeByte(REQUEST);
    frame.writeByte(0);
    frame.writeShort(0); // stream
    frame.writeByte(request);
    frame.writeInt(body.length);
    frame.write(body);
    out.write(bytes.toByteArray());
    in.skipNBytes(4);
    byte type = in.readByte();
    int length = in.readInt();
    if (type != answer || length > LONGEST_ANSWER) {
      throw new IOException("Cassandra answered with type " + type + " instead of " + answer);
    }
    return new DataInputStream(new ByteArrayInputStream(in.readNBytes(length)));
  }

  private static byte[] startup() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    out.writeShort(1);
    out.writeUTF("CQL_VERSION");
    out.writeUTF("3.0.0");
    return bytes.toByteArray();
  }

  private static byte[] query(String cql) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    byte[] text = cql.getBytes(UTF_8);
    out.writeInt(text.length);
    out.write(text);
    out.writeShort(CONSISTENCY_ONE);
    out.writeByte(0);
    return bytes.toByteArray();
  }

  private static String text(DataInputStream in) throws IOException {
    return new String(in.readNBytes(Math.max(0, in.readInt())), UTF_8);
  }

  /** Reads up to the first row. */
  private static int rows(DataInputStream in) throws IOException {
    if (in.readInt() != ROWS || in.readInt() != ONE_TABLE || in.readInt() != 1) {
      return -1;
    }
    in.readUTF(); // keyspace
    in.readUTF(); // table
    in.readUTF(); // column
    in.readShort(); // its type
    return in.readInt();
  }
}
