/** Object detection: boxes as labels and as answers, and the figures that judge them. */
@NullMarked
package io.trainyard.contract.detection;

import org.jspecify.annotations.NullMarked;
