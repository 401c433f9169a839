package io.trainyard.system.file;

import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/** Recognises Python's pickles. They are never loaded, because a pickle can run any program. */
public final class Pickles {
  /** The number of bytes that tell whether a file is a pickle. */
  public static final int START_BYTES = 2;

  private static final Pattern NAME = Pattern.compile("(?i)\\.(pkl|pickle|joblib)(\\.gz)?$");

  /** PyTorch puts its pickle into a zip file. */
  private static final Pattern TORCH = Pattern.compile("(?i)\\.pth?$");

  /** The opcode PROTO and its version. The batches of CIFAR have no ending that names them. */
  private static final Pattern PROTOCOL = Pattern.compile("\\x80[\\x02-\\x05]");

  private Pickles() {}

  public static boolean matches(String name, byte[] start) {
    String head = new String(start, StandardCharsets.ISO_8859_1);
    return NAME.matcher(name).find()
        || PROTOCOL.matcher(head).lookingAt()
        || (TORCH.matcher(name).find() && head.startsWith("PK"));
  }
}
