/** Labels that are any number of tags: how they are learned, calibrated, judged and exported. */
@NullMarked
package io.trainyard.engine.tags;

import org.jspecify.annotations.NullMarked;
