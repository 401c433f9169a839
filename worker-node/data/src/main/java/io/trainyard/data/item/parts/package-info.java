/**
 * Cuts the training items into parts, so that each helper of a run needs only some of them. {@link
 * PartSchedule} decides who fetches which part and which items come next, and {@link PartOrder}
 * finds these items on any worker.
 */
@NullMarked
package io.trainyard.data.item.parts;

import org.jspecify.annotations.NullMarked;
