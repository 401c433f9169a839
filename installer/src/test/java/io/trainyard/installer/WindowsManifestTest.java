package io.trainyard.installer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;

class WindowsManifestTest {
  private static final int HEADER = 128;
  private static final int SIGNATURE_FIELD = HEADER + 168;
  private static final int MANIFEST = 1000;
  private static final int SIZE = 4000;

  @Test
  void asksForUtf8AndLongPathsInTheSameRoom() throws Exception {
    String old = manifest(1500);

    byte[] changed = WindowsManifest.replaceIn(program(old, 0));

    Document xml =
        DocumentBuilderFactory.newInstance()
            .newDocumentBuilder()
            .parse(new ByteArrayInputStream(changed, MANIFEST, old.length()));
    assertThat(xml.getElementsByTagName("activeCodePage").item(0).getTextContent())
        .isEqualTo("UTF-8");
    assertThat(xml.getElementsByTagName("longPathAware").item(0).getTextContent())
        .isEqualTo("true");
    assertThat(changed).hasSize(SIZE);
  }

  @Test
  void removesTheSignature() throws IOException {
    byte[] changed = WindowsManifest.replaceIn(program(manifest(1500), 3500));

    assertThat(changed).hasSize(3500);
    assertThat(ByteBuffer.wrap(changed).getLong(SIGNATURE_FIELD)).isZero();
  }

  @Test
  void refusesAProgramWithoutRoom() {
    assertThatThrownBy(() -> WindowsManifest.replaceIn(program(manifest(300), 0)))
        .isInstanceOf(IOException.class);
    assertThatThrownBy(() -> WindowsManifest.replaceIn(program("", 0)))
        .isInstanceOf(IOException.class);
  }

  private static String manifest(int letters) {
    return "<assembly a=\"b\">" + "x".repeat(letters) + "</assembly>";
  }

  private static byte[] program(String manifest, int signature) {
    return ByteBuffer.allocate(SIZE)
        .order(ByteOrder.LITTLE_ENDIAN)
        .putInt(0x3c, HEADER)
        .putInt(SIGNATURE_FIELD, signature)
        .putInt(SIGNATURE_FIELD + 4, signature == 0 ? 0 : SIZE - signature)
        .put(MANIFEST, manifest.getBytes(ISO_8859_1))
        .array();
  }
}
