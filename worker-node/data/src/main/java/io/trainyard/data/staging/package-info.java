/** Shared by the readers of all formats: items staged on disk, class names, and invalid items. */
@NullMarked
package io.trainyard.data.staging;

import org.jspecify.annotations.NullMarked;
