/** File operations that behave the same on all operating systems, digests, and resources. */
@NullMarked
package io.trainyard.system.file;

import org.jspecify.annotations.NullMarked;
