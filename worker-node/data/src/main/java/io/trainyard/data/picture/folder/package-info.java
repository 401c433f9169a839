/** Unpacks the pictures of an archive, within limits. */
@NullMarked
package io.trainyard.data.picture.folder;

import org.jspecify.annotations.NullMarked;
