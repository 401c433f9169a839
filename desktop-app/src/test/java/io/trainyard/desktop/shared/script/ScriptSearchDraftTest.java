package io.trainyard.desktop.shared.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.search.SearchGoal;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ScriptSearchDraftTest {
  private static ScriptSearchDraft draft(String command, String values, String... options) {
    Map<String, String> varied = new LinkedHashMap<>();
    List.of(options).forEach(option -> varied.put(option, values));
    var script =
        new ScriptDraft(Path.of("a"), null, CommandWords.split(command), null, 0, null, null);
    return new ScriptSearchDraft(script, varied, new SearchGoal("f1", true, null), null, null);
  }

  @Test
  void replacesTheValuesOfTheCommandAndAddsTheOthers() {
    ScriptSearchDraft draft =
        draft("python a.py --lr 1 --b=2 --lr 3", "1,2", "--lr", "--b", "--c", "model.d=");

    draft.check();

    assertThat(CommandWords.join(draft.template().command()))
        .isEqualTo("python a.py --lr 1 --b={b} --lr {lr} --c {c} model.d={model.d}");
  }

  @Test
  void refusesAnOptionWithoutValuesBeforeAnythingIsSent() {
    assertThatThrownBy(draft("python a.py", "", "--lr")::check)
        .hasMessageContaining("\"lr\" needs");
  }
}
