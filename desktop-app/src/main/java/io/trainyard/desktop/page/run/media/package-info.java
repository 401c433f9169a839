/** The tab with the pictures, texts and histograms of a script. */
@NullMarked
package io.trainyard.desktop.page.run.media;

import org.jspecify.annotations.NullMarked;
