package io.trainyard.installer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Makes a Java launcher use UTF-8 and long paths. Otherwise it cannot start from a folder with
 * letters outside the code page of Windows, such as the home of Мария on a German computer. The new
 * manifest takes the place of the old one, so that nothing in the file moves.
 */
final class WindowsManifest {
  private static final String END = "</assembly>";

  /**
   * The manifest also keeps what the JDK's own declares: no administrator rights, high DPI, current
   * dialogs and the supported versions of Windows.
   */
  private static final String MANIFEST =
      """
      <assembly xmlns="urn:schemas-microsoft-com:asm.v1" manifestVersion="1.0">
      <dependency><dependentAssembly><assemblyIdentity type="win32" name="Microsoft.Windows.Common-Controls" \
      version="6.0.0.0" processorArchitecture="*" publicKeyToken="6595b64144ccf1df" language="*"/></dependentAssembly></dependency>
      <trustInfo xmlns="urn:schemas-microsoft-com:asm.v3"><security><requestedPrivileges>
      <requestedExecutionLevel level="asInvoker" uiAccess="false"/></requestedPrivileges></security></trustInfo>
      <application xmlns="urn:schemas-microsoft-com:asm.v3"><windowsSettings>
      <dpiAware xmlns="http://schemas.microsoft.com/SMI/2005/WindowsSettings">true/PM</dpiAware>
      <dpiAwareness xmlns="http://schemas.microsoft.com/SMI/2016/WindowsSettings">PerMonitorV2, PerMonitor, system</dpiAwareness>
      <longPathAware xmlns="http://schemas.microsoft.com/SMI/2016/WindowsSettings">true</longPathAware>
      <activeCodePage xmlns="http://schemas.microsoft.com/SMI/2019/WindowsSettings">UTF-8</activeCodePage>
      </windowsSettings></application>
      <compatibility xmlns="urn:schemas-microsoft-com:compatibility.v1"><application>
      <supportedOS Id="{8e0f7a12-bfb3-4fe8-b9a5-48fd50a15a9a}"/></application></compatibility>
      """;

  /** Offsets in a PE file of 64 bits: of the header's own offset, and of a field in the header. */
  private static final int HEADER = 0x3c;

  private static final int SIGNATURE = 24 + 144;

  private WindowsManifest() {}

  /** Returns the program with the new manifest, and without its signature, which no longer fits. */
  static byte[] replaceIn(byte[] program) throws IOException {
    String text = new String(program, ISO_8859_1);
    int start = text.indexOf("<assembly ");
    int room = text.indexOf(END, start) - start;
    if (start < 0 || room < MANIFEST.length()) {
      throw new IOException("The program has no manifest, or one that is too short to replace.");
    }
    ByteBuffer changed = ByteBuffer.wrap(program.clone()).order(ByteOrder.LITTLE_ENDIAN);
    changed.put(start, (MANIFEST + " ".repeat(room - MANIFEST.length())).getBytes(ISO_8859_1));
    int field = changed.getInt(HEADER) + SIGNATURE;
    int signature = changed.getInt(field);
    changed.putLong(field, 0);
    return Arrays.copyOf(changed.array(), signature == 0 ? program.length : signature);
  }
}
