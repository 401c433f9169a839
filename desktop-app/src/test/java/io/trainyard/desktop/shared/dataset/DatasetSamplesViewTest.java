package io.trainyard.desktop.shared.dataset;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.ClassCount;
import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.Translations;
import io.trainyard.system.sound.PlainWav;
import java.util.Collections;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.layout.StackPane;
import org.junit.jupiter.api.Test;

class DatasetSamplesViewTest {
  @Test
  void clipsThatDoNotFitIntoTheLineAreOutOfReachOfTheKeyboard() throws Exception {
    WindowThread.start();
    List<ItemSample> clips =
        Collections.nCopies(5, ItemSample.clip("dog", PlainWav.of(new float[1])));

    long visible =
        WindowThread.get(() -> {
          DatasetSamplesView view = new DatasetSamplesView(new Translations(Language.ENGLISH));
          view.show(List.of(), clips, "", List.of(new ClassCount("dog", 5, 0)), List.of("dog"));
          Scene scene = new Scene(new StackPane(view), 450, 200);
          scene.getRoot().applyCss();
          scene.getRoot().layout();
          return view.lookupAll(".clip").stream().filter(Node::isVisible).count();
        });

    assertThat(visible).isEqualTo(2);
  }
}
