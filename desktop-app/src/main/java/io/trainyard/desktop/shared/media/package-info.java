/** The tab with the pictures, texts and histograms of a script. */
@NullMarked
package io.trainyard.desktop.shared.media;

import org.jspecify.annotations.NullMarked;
