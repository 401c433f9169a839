package io.trainyard.contract.script;

/**
 * A stored zip file with the folder or the data of a queued script.
 *
 * @param id its SHA-256
 */
public record ScriptArchive(String id, long bytes) {}
