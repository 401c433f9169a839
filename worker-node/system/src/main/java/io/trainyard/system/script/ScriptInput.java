package io.trainyard.system.script;

import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Where the process and the relay leave what a script reports. None of them waits for a master. */
record ScriptInput(
    BatchCutter batches,
    Spool spool,
    ExitReason exit,
    Consumer<String> notices,
    Supplier<Optional<String>> runId) {}
