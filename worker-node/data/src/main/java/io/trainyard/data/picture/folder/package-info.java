/**
 * Reads archives of pictures: what their folders, tables and file names say about splits and
 * classes.
 */
@NullMarked
package io.trainyard.data.picture.folder;

import org.jspecify.annotations.NullMarked;
