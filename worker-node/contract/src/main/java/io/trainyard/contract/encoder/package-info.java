/** The pretrained encoders, and the files with their weights. */
@NullMarked
package io.trainyard.contract.encoder;

import org.jspecify.annotations.NullMarked;
