package io.trainyard.desktop.shared.script;

import io.trainyard.contract.cluster.ComputerView;
import io.trainyard.contract.cluster.ScriptOffer;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.localcluster.sharing.ComputerName;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The computers that would run a person's script.
 *
 * @param mostGpus of one of them
 */
record ScriptComputers(List<String> names, int mostGpus) {
  /** Blocks. */
  static ScriptComputers find(PageContext context, String person, boolean local)
      throws IOException {
    List<String> names = new ArrayList<>();
    int gpus = 0;
    for (ComputerView computer : context.clusterApi().computers()) {
      ScriptOffer offer = computer.scripts();
      if (offer != null && offer.people().contains(person) && !computer.state().equals("LOST")) {
        names.add(computer.name());
        gpus = Math.max(gpus, offer.gpus().size());
      }
    }
    // The master learns of a new permission only with the next heartbeat.
    if (names.isEmpty() && local && context.computer().scripts().people().contains(person)) {
      names.add(ComputerName.ofThisComputer(context.computer().environment()));
    }
    return new ScriptComputers(names, gpus);
  }
}
