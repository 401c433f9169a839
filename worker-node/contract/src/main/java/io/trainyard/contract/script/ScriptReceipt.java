package io.trainyard.contract.script;

import io.trainyard.contract.run.RunState;
import io.trainyard.contract.score.Finding;
import java.util.List;

/**
 * The answer to a {@link ScriptReport}.
 *
 * @param sequence the batches up to this one are stored; the others must be sent again
 * @param state CANCELLED if a user has cancelled the run
 * @param notices what was left out or delayed, and why; a sender shows each once
 * @param findings what keeps the network from learning, the cause first
 */
public record ScriptReceipt(
    long sequence, RunState state, List<String> notices, List<Finding> findings) {}
