package io.trainyard.system.converter;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SearchPathTest {
  @Test
  void addsHomebrewToThePathOfTheFinder() {
    Map<String, String> finder = Map.of("PATH", "/bin");

    assertThat(SearchPath.of("Mac OS X", finder).split(":"))
        .startsWith("/bin")
        .contains("/opt/homebrew/bin", "/usr/local/bin");
    assertThat(SearchPath.of("Linux", finder)).isEqualTo("/bin");
  }

  @Test
  void findsTheFfmpegThatWingetInstallsAfterTheStart(@TempDir Path local) throws IOException {
    String path = SearchPath.of("Windows 11", Map.of("LOCALAPPDATA", local.toString()));
    assertThat(ConverterProgram.find(ConverterProgram.FOR_SOUNDS, path)).isEmpty();

    Path bin =
        local.resolve(
            "Microsoft/WinGet/Packages/Gyan.FFmpeg_Microsoft.Winget.Source_8wekyb3d8bbwe/ffmpeg-9.1-full_build/bin");
    Path ffmpeg = Files.createFile(Files.createDirectories(bin).resolve("ffmpeg.exe"));
    assertThat(ffmpeg.toFile().setExecutable(true)).isTrue();

    assertThat(ConverterProgram.find(ConverterProgram.FOR_SOUNDS, path))
        .containsExactly(new ConverterProgram(ffmpeg));
    assertThat(ConverterProgram.find(ConverterProgram.NAMES, path))
        .containsExactly(new ConverterProgram(ffmpeg));
  }
}
