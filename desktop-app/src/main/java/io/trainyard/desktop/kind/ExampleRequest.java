package io.trainyard.desktop.kind;

import java.net.URI;

/**
 * How a program asks a model.
 *
 * @param many whether it goes to the route for many items
 * @param body as curl takes it: the content, or {@code @} and the name of a file
 */
public record ExampleRequest(boolean many, String contentType, String body) {
  /** Sends a file, which may hold many items. */
  public static ExampleRequest ofFile(String name) {
    return new ExampleRequest(true, "application/octet-stream", "@" + name);
  }

  /** The command for a POSIX shell. */
  public String curl(URI address, String token) {
    // With http_proxy, curl would send the token for this computer to the proxy.
    String direct = "127.0.0.1".equals(address.getHost()) ? " --noproxy 127.0.0.1" : "";
    return String.join(
        " \\\n  ",
        "curl" + direct + " " + quoted(address.toString()),
        "-H " + quoted("Authorization: Bearer " + token),
        "-H " + quoted("Content-Type: " + contentType),
        "--data-binary " + quoted(body));
  }

  private static String quoted(String word) {
    return "'" + word.replace("'", "'\\''") + "'";
  }
}
