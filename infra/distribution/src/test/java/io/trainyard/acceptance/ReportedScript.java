package io.trainyard.acceptance;

import io.trainyard.client.ScriptsClient;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.script.ScriptBatch;
import io.trainyard.contract.script.ScriptEnd;
import io.trainyard.contract.script.ScriptMedia;
import io.trainyard.contract.script.ScriptOutput;
import io.trainyard.contract.script.ScriptPoint;
import io.trainyard.contract.script.ScriptReport;
import io.trainyard.contract.script.ScriptRequest;
import io.trainyard.contract.script.ScriptSpec;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** The run of a script that has reported two points, a line, a text and a setting. */
record ReportedScript(ScriptsClient scripts, String id) {
  static final ScriptMedia TEXT = new ScriptMedia.Text("val/sample", 1, 0, "<b>To be</b>");

  static ReportedScript begin(TrainyardClient client, String rate) {
    ScriptSpec spec =
        new ScriptSpec(List.of("python", "train.py"), "laptop", "3f2a9c0", null, null);
    String id =
        client
            .scripts()
            .begin(new ScriptRequest(spec, null, null), UUID.randomUUID().toString())
            .runId();
    ReportedScript script = new ReportedScript(client.scripts(), id);
    script.report(rate);
    return script;
  }

  void report(String rate) {
    List<ScriptPoint> points =
        List.of(
            new ScriptPoint(0, 0, Map.of("loss", 2.5)),
            new ScriptPoint(1, 0, Map.of("loss", 0.5, "=val/Top1", Double.NaN)));
    ScriptOutput output = new ScriptOutput(1, System.currentTimeMillis(), List.of("epoch 1"), null);
    scripts.report(
        id,
        new ScriptReport(
            List.of(
                new ScriptBatch(
                    1, points, output, Map.of("lr", rate), null, null, null, List.of(TEXT))),
            null));
  }

  String end(RunState state) {
    return scripts.end(id, new ScriptEnd(state, null, state == RunState.SUCCEEDED ? 0 : 3)).runId();
  }
}
