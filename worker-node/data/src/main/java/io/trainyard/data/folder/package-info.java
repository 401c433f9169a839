/**
 * What the folders, tables and file names of an archive say about the splits and labels of its
 * files.
 */
@NullMarked
package io.trainyard.data.folder;

import org.jspecify.annotations.NullMarked;
