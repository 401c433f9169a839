package io.trainyard.desktop.shared.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.desktop.task.ManualTaskExecutor;
import org.junit.jupiter.api.Test;

class SimilarPicturesViewModelTest {
  private final FakeModelApi api = new FakeModelApi();
  private final ManualTaskExecutor held = new ManualTaskExecutor();
  private final SimilarPicturesViewModel similar =
      new SimilarPicturesViewModel("a", api, held.tasks());

  @Test
  void showsOnlyThoseOfTheNewestPicture() {
    similar.find(picture(1));
    similar.find(picture(2));
    similar.find(picture(3));

    held.doOne();
    assertThat(similar.found().get().pictures()).isEmpty();
    held.doAll();

    assertThat(similar.found().get().pictures()).hasSize(3);
    assertThat(api.requests).containsExactly("similar a 1", "similar a 3");
  }

  @Test
  void ignoresTheAnswerForARemovedPicture() {
    similar.find(picture(1));
    similar.clear();
    held.doAll();

    assertThat(similar.found().get().pictures()).isEmpty();
  }

  @Test
  void keepsWhyThereAreNone() {
    api.down = true;
    similar.find(picture(1));
    held.doAll();

    assertThat(similar.found().get().failure()).hasMessage("No master answers.");
  }

  private static ModelQuestion.FileItem picture(int bytes) {
    return new ModelQuestion.FileItem(() -> new byte[bytes], false, null);
  }
}
