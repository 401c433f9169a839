package io.trainyard.system.converter;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.system.converter.HeifConverter.Result;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Scripts stand in for the programs. */
@DisabledOnOs(OS.WINDOWS)
class HeifConverterTest {
  private static final byte[] SAMPLE = HeifConverter.HEIC.bytes();
  private static final HeifFile PHOTO = HeifFile.read(Arrays.copyOf(SAMPLE, 5_000)).orElseThrow();

  @TempDir Path bin;

  @Test
  void theNextProgramStepsInAndNoFileStays() throws IOException {
    install("heif-dec", "printf half > out.png; exit 1");
    install("heif-convert", "exit 0");
    install("magick", "touch other; printf %s \"$PWD\" > out.png");

    Result.Converted result = (Result.Converted) converter(Duration.ofMinutes(1)).convert(PHOTO);

    assertThat(Path.of(new String(result.file(), StandardCharsets.UTF_8)))
        .isAbsolute()
        .doesNotExist();
  }

  @Test
  void aProgramThatConvertsOtherPicturesIsNotBlamed() throws IOException {
    install("heif-convert", "[ $(wc -c < in.heic) -lt 1000 ] && echo grey > out.png");

    assertThat(converter(Duration.ofMinutes(1)).convert(PHOTO)).isEqualTo(new Result.Undecodable());
  }

  @Test
  void aProgramWithoutTheCodecCountsAsNoneAndANewOneIsFound() throws IOException {
    HeifConverter converter = converter(Duration.ofMinutes(1));
    install("heif-convert", "[ -f in.avif ] && echo grey > out.png");
    assertThat(converter.convert(PHOTO)).isEqualTo(new Result.NoConverter());
    assertThat(converter.convert(HeifConverter.AVIF)).isInstanceOf(Result.Converted.class);

    install("convert", "echo grey > out.png");

    assertThat(converter.works()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "64, png, NoConverter",
    "128, png, Converted",
    "64, jpeg, NoConverter",
    "128, jpeg, Converted"
  })
  void anFfmpegThatReturnsOneTileCountsAsNone(int width, String format, String result)
      throws IOException {
    Path picture = bin.resolve("picture.png");
    ImageIO.write(
        new BufferedImage(width, 64, BufferedImage.TYPE_BYTE_GRAY), format, picture.toFile());
    install("ffmpeg.exe", "cp '" + picture + "' out.png");

    assertThat(converter(Duration.ofMinutes(1)).convert(PHOTO).getClass().getSimpleName())
        .isEqualTo(result);
  }

  @Test
  void aProgramThatHangsIsEndedAndNotStartedForEachPhoto() throws Exception {
    install("heif-convert", "echo $$ >> '" + bin + "/started'; exec sleep 100");
    HeifConverter converter = converter(Duration.ofMillis(500));

    for (int i = 0; i < 10; i++) {
      assertThat(converter.convert(PHOTO)).isEqualTo(new Result.NoConverter());
    }

    List<String> started = Files.readAllLines(bin.resolve("started"));
    assertThat(started).hasSizeBetween(1, 2);
    for (ProcessHandle left :
        started.stream().flatMap(id -> ProcessHandle.of(Long.parseLong(id)).stream()).toList()) {
      assertThat(left.onExit().get(30, TimeUnit.SECONDS).isAlive()).isFalse();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "Linux, ID=debian;VERSION_CODENAME=bookworm, sudo apt install libheif-examples",
    "Linux, ID=ubuntu;VERSION_CODENAME=noble, sudo apt install libheif-examples libheif-plugin-libde265",
    "Linux, ID=linuxmint;ID_LIKE=\"ubuntu debian\";UBUNTU_CODENAME=jammy, sudo apt install libheif-examples",
    "Linux, ID=fedora, sudo dnf install libheif-tools libheif-freeworld",
    "Linux, ID=manjaro;ID_LIKE=arch, sudo pacman -S libheif",
    "Mac OS X, '', brew install libheif",
    "Windows 11, '', winget install Gyan.FFmpeg"
  })
  void eachSystemHasOneCommand(String system, String release, String command) {
    assertThat(InstallCommand.of(system, release.replace(';', '\n'))).isEqualTo(command);
  }

  private HeifConverter converter(Duration limit) {
    return new HeifConverter(bin.toString(), limit, Clock.systemUTC());
  }

  private void install(String name, String script) throws IOException {
    Path program = Files.writeString(bin.resolve(name), "#!/bin/sh\n" + script + "\n");
    assertThat(program.toFile().setExecutable(true)).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"Linux, ID=debian, sudo apt install ffmpeg", "Mac OS X, '', brew install ffmpeg"})
  void namesTheCommandThatInstallsFfmpeg(String system, String release, String command) {
    assertThat(InstallCommand.ofFfmpeg(system, release)).isEqualTo(command);
  }
}
