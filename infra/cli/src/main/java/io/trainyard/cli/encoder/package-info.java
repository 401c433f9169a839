/** The commands for pretrained encoders. */
@NullMarked
package io.trainyard.cli.encoder;

import org.jspecify.annotations.NullMarked;
