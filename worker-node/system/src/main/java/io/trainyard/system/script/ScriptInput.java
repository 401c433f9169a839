package io.trainyard.system.script;

import java.util.function.Consumer;

/** Where a process leaves its output and its load. None of them waits for a master. */
record ScriptInput(BatchCutter batches, Spool spool, ExitReason exit, Consumer<String> notices) {}
