"""Reports a user's own script as a run: `ScriptRun` → `Recorder` → `Spool` → `Sender`."""
