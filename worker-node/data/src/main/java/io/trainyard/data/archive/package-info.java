/** What can be told of a zip archive before it is unpacked. */
@NullMarked
package io.trainyard.data.archive;

import org.jspecify.annotations.NullMarked;
