/** Reads archives of recordings: tables in folders, and the files of sensor apps. */
@NullMarked
package io.trainyard.data.recording.folder;

import org.jspecify.annotations.NullMarked;
