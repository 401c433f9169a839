package io.trainyard.cli.script;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.Writer;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;

/** Writes UTF-8 as characters, because a console of Windows reads bytes in its own code page. */
final class DecodedOutput extends OutputStream {
  private final ByteArrayOutputStream pending = new ByteArrayOutputStream();
  private final Writer console;

  DecodedOutput(Writer console) {
    this.console = console;
  }

  @Override
  public synchronized void write(int next) {
    pending.write(next);
  }

  @Override
  public synchronized void write(byte[] bytes, int offset, int length) {
    pending.write(bytes, offset, length);
  }

  /** Holds back a character that is not complete yet. */
  @Override
  public synchronized void flush() throws IOException {
    byte[] all = pending.toByteArray();
    ByteBuffer bytes = ByteBuffer.wrap(all);
    CharBuffer text = CharBuffer.allocate(bytes.remaining());
    StandardCharsets.UTF_8
        .newDecoder()
        .onMalformedInput(CodingErrorAction.REPLACE)
        .decode(bytes, text, false);
    pending.reset();
    pending.write(all, bytes.position(), bytes.remaining());
    console.append(text.flip()).flush();
  }
}
