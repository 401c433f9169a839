package io.trainyard.localcluster.install;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.localcluster.install.ClassDataSharing.JvmKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClassDataSharingTest {
  private static final byte[] WHOLE = {1, 2, 3, 4};
  private static final byte[] UNFINISHED = {0, 0, 0, 0, 9};

  @TempDir Path folder;

  @SuppressWarnings("NullAway.Init")
  private Installation installation;

  @SuppressWarnings("NullAway.Init")
  private ClassDataSharing archive;

  @BeforeEach
  void install() throws IOException {
    for (String program : List.of("cli", "desktop", "node", "kafka", "cassandra", "child")) {
      Files.createDirectories(lib().resolve(program));
      Files.writeString(lib().resolve(program).resolve(program + ".jar"), "jar");
    }
    installation = new Installation.Distribution(lib());
    archive = new ClassDataSharing(installation, own());
  }

  @Test
  void oneProcessOfEachKindWritesAMissingArchive() {
    List<String> writer = archive.flags(JvmKind.KAFKA, true);

    assertThat(writer).contains("-XX:ArchiveClassesAtExit=" + own().resolve(name()));
    assertThat(ClassDataSharing.isWrittenBy(writer)).isTrue();
    assertThat(archive.flags(JvmKind.KAFKA, false)).isEmpty();
  }

  @Test
  void allProcessesUseACompleteArchive() throws IOException {
    Files.createDirectories(own());
    Files.write(own().resolve(name()), UNFINISHED);
    assertThat(ClassDataSharing.isWrittenBy(archive.flags(JvmKind.KAFKA, true))).isTrue();

    Files.write(own().resolve(name()), WHOLE);

    assertThat(archive.flags(JvmKind.KAFKA, false))
        .contains("-XX:SharedArchiveFile=" + own().resolve(name()));
  }

  @Test
  void prefersTheArchiveOfTheInstallation() throws IOException {
    Files.createDirectories(own());
    Files.write(own().resolve(name()), WHOLE);
    ClassDataSharing.moveIntoInstallation(installation, own());

    assertThat(own().resolve(name())).doesNotExist();
    assertThat(archive.flags(JvmKind.KAFKA, true))
        .contains("-XX:SharedArchiveFile=" + lib().resolve("archive").resolve(name()));
    assertThat(ClassDataSharing.isPackagedIn(installation, Set.of(JvmKind.KAFKA))).isTrue();
    assertThat(ClassDataSharing.isPackagedIn(installation, JvmKind.OF_LOCAL_CLUSTER)).isFalse();
  }

  @Test
  void anArchiveDoesNotFitChangedJars() throws IOException {
    String before = name();
    Files.setLastModifiedTime(lib().resolve("kafka/kafka.jar"), FileTime.fromMillis(5_000));
    String touched = name();
    Files.writeString(lib().resolve("kafka/more.jar"), "jar");

    assertThat(List.of(before, touched, name())).doesNotHaveDuplicates();
  }

  @Test
  void anArchiveStillFitsAMovedInstallation() throws IOException {
    String before = name();
    Path moved = Files.move(lib(), folder.resolve("elsewhere"));

    assertThat(JvmKind.KAFKA.file(new Installation.Distribution(moved))).isEqualTo(before);
  }

  @Test
  void deletesArchivesThatNoLongerFit() throws IOException {
    Files.createDirectories(own());
    Path older = Files.write(own().resolve("kafka-abc.jsa"), WHOLE);
    Path other = Files.write(own().resolve("worker-abc.jsa"), WHOLE);

    archive.flags(JvmKind.KAFKA, true);

    assertThat(older).doesNotExist();
    assertThat(other).exists();
  }

  private String name() {
    return JvmKind.KAFKA.file(installation);
  }

  private Path lib() {
    return folder.resolve("lib");
  }

  private Path own() {
    return folder.resolve("own");
  }
}
