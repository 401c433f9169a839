/** The preview of an upload, and the choices that change how it is read. */
@NullMarked
package io.trainyard.desktop.page.datasets.preview;

import org.jspecify.annotations.NullMarked;
