package io.trainyard.data.picture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tries files far beyond each limit in a process with a small heap. */
@Tag("long")
class PictureLimitsTest {
  private static final String HEAP = "-Xmx96m";

  @Test
  void filesBeyondTheLimitsAreRefusedWithLittleMemory(@TempDir Path folder) throws Exception {
    assertThat(run(folder).lines())
        .containsExactly(
            "640 million pixels: has 32000 x 20000 pixels, but 1 to 64000000 in all are allowed;"
                + " scale it down",
            "160 million pixels of WebP: has 12800 x 12500 pixels, but 1 to 16000000 in all are"
                + " allowed; scale it down",
            "a WebP that claims large tables: is damaged or in a variant that cannot be decoded",
            "a JPEG of 200 million pixels: accepted",
            "a JPEG of 400 million pixels: has 20000 x 20000 pixels, but 1 to 210000000 in all are allowed; scale it down",
            "2000 scans: is a JPEG with more than 200 scans: export it again",
            "a strip of 640 MB: is a TIFF with parts of more than 64 MB: export it as JPEG or PNG",
            "a file of 320 MB: None of the pictures can be read: a/1.png is larger than 64 MB"
                + " unpacked; b/2.png is not a PNG, JPEG, HEIC, AVIF, WebP, GIF, BMP or TIFF picture.",
            "640 MB in all: a.zip unpacks to far more data than pictures do: over 20 times its size,"
                + " or over 500 pixels per byte.",
            "10 billion pixels in all: a.zip unpacks to far more data than pictures do: over 20"
                + " times its size, or over 500 pixels per byte.",
            "16 photos on 16 threads: accepted",
            "5 million entries: a.zip has more than 500,000 entries, or its directory is larger than"
                + " 32 MB.");
  }

  private static String run(Path folder) throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                HEAP,
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Djava.awt.headless=true",
                "-cp",
                System.getProperty("java.class.path"),
                PictureLimitsMain.class.getName(),
                folder.toString())
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
    return output;
  }
}
