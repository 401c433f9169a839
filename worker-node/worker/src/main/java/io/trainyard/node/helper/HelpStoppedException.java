package io.trainyard.node.helper;

/**
 * Aborts the loading of a dataset or a shared job, because this worker must stop working on the
 * run.
 */
public final class HelpStoppedException extends RuntimeException {}
