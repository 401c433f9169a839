/** Packs the folder and the data of a user's script, for the command line and the window. */
@NullMarked
package io.trainyard.localcluster.script;

import org.jspecify.annotations.NullMarked;
