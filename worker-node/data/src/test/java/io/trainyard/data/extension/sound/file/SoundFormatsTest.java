package io.trainyard.data.extension.sound.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.trainyard.system.converter.ConverterProgram;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads what FFmpeg writes. */
class SoundFormatsTest {
  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({
    "wav, -c:a pcm_u8, false, 0.01",
    "wav, -c:a pcm_s16le -rf64 always, false, 0.001",
    "wav, -c:a pcm_s24le -af pan=5.1|c0=c0|c1=c0|c2=c0|c3=c0|c4=c0|c5=c0, false, 0.001",
    "wav, -c:a pcm_s32le, false, 0.001",
    "wav, -c:a pcm_f64le, false, 0.001",
    "wav, -c:a pcm_mulaw -ar 8000, false, 0.02",
    "wav, -c:a pcm_alaw -ar 8000, false, 0.02",
    "flac, -sample_fmt s32 -ar 96000, false, 0.001",
    "mp3, -ar 44100, false, 0.04",
    "mp3, -ar 16000, false, 0.04",
    "mp3, -ar 8000 -b:a 32k, false, 0.04",
    "ogg, -c:a libvorbis, false, 0.04",
    "wav, -c:a adpcm_ms, true, 0.04",
    "m4a, -c:a aac -aac_pns 0 -aac_tns 0 -b:a 192k, true, 0.1",
    "opus, -c:a libopus, true, 0.1",
    "webm, -c:a libopus, true, 0.1",
    "aiff, -c:a pcm_s16be, true, 0.001",
    "caf, -c:a alac, true, 0.001"
  })
  void decodesATone(String ending, String options, boolean converted, double error)
      throws Exception {
    List<ConverterProgram> ffmpeg =
        ConverterProgram.find(List.of("ffmpeg"), ConverterProgram.SEARCH_PATH);
    assumeFalse(ffmpeg.isEmpty(), "FFmpeg is not installed");
    Files.write(folder.resolve("in.wav"), Tones.wav(Tones.of(440, 0.5, 48_000), 48_000).array());
    List<String> arguments =
        List.of(("-nostdin -i in.wav " + options + " out." + ending).split(" "));
    assertThat(ffmpeg.get(0).run(arguments, folder, Duration.ofMinutes(1))).isTrue();

    float[] decoded =
        Tones.decode(
            Files.readAllBytes(folder.resolve("out." + ending)),
            converted ? ConverterProgram.SEARCH_PATH : "");

    assertThat(Tones.error(decoded, 440)).isLessThan(error);
  }

  /** Scripts that fail stand in for the programs. */
  @ParameterizedTest
  @DisabledOnOs(OS.WINDOWS)
  @CsvSource({"afconvert, needs FFmpeg", "ffmpeg, damaged"})
  void onlyFfmpegCanCallAWebmFileDamaged(String program, String fault) throws Exception {
    Path script = Files.writeString(folder.resolve(program), "#!/bin/sh\nexit 1\n");
    assertThat(script.toFile().setExecutable(true)).isTrue();
    byte[] webm = HexFormat.of().parseHex("1a45dfa39f4286810142f781");

    assertThatThrownBy(() -> Tones.decode(webm, folder.toString())).hasMessageContaining(fault);
  }
}
