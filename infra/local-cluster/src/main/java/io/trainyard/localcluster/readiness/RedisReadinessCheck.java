package io.trainyard.localcluster.readiness;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.trainyard.localcluster.ServiceLogin;
import java.util.Arrays;

/**
 * Redis is ready when it says that it works in the right folder.
 *
 * @param folder the working folder of this cluster's Redis
 */
record RedisReadinessCheck(ServiceConnection connection, String folder, ServiceLogin login)
    implements ReadinessCheck {

  @Override
  public void reset() {
    connection.close();
  }

  @Override
  public boolean isReady() {
    byte[] path = folder.getBytes(UTF_8);
    byte[] request =
        "AUTH %s %s\r\nCONFIG GET dir\r\n"
            .formatted(login.user(), login.password())
            .getBytes(UTF_8);
    byte[] answer =
        ("+OK\r\n*2\r\n$3\r\ndir\r\n$" + path.length + "\r\n" + folder + "\r\n").getBytes(UTF_8);
    return connection.succeeds(
        (in, out) -> true,
        (in, out) -> {
          out.write(request);
          return Arrays.equals(in.readNBytes(answer.length), answer);
        });
  }
}
