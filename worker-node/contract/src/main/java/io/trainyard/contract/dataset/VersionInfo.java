package io.trainyard.contract.dataset;

/**
 * The place of a dataset among the versions of its name.
 *
 * @param number from 2; the first version has no such record
 * @param parent the id of the version before, which may have been removed
 */
public record VersionInfo(int number, String parent, VersionChanges changes) {}
