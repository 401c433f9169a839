package io.trainyard.node.http.upload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UploadTempFolderTest {
  private static final int MB = 1_000_000;

  @TempDir Path dataDir;
  private long free = 500L * MB;

  @BeforeEach
  void create() throws IOException {
    UploadTempFolder.forUploads(dataDir).deleteLeftovers();
  }

  @Test
  void aSmallQuestionNeedsLittleSpaceButAnUploadNeedsMuch() throws IOException {
    UploadTempFolder answers = UploadTempFolder.forAnswers(dataDir, folder -> free);
    UploadTempFolder uploads = UploadTempFolder.forUploads(dataDir, folder -> free);

    assertThat(answers.createFolder(MB)).isEmptyDirectory();
    assertThatThrownBy(() -> uploads.createFolder(MB))
        .isInstanceOfSatisfying(
            TrainyardException.class,
            e -> assertThat(e.code()).isEqualTo(ErrorCode.INSUFFICIENT_STORAGE))
        .hasMessageEndingWith(
            "has 500 MB free; this request needs 1 MB, and 2,000 MB must remain free.");
  }

  @Test
  void aQuestionIsRefusedIfItsFilesWouldFillTheDisk() throws IOException {
    UploadTempFolder answers = UploadTempFolder.forAnswers(dataDir, folder -> free);

    assertThatThrownBy(() -> answers.createFolder(301L * MB))
        .hasMessageContaining("needs 301 MB, and 200 MB must remain free");
    free = 199L * MB;
    assertThatThrownBy(() -> answers.checkFreeSpace(0)).hasMessageContaining("has 199 MB free");
  }
}
