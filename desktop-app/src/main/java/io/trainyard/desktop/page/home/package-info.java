/** The page Home: the drop zone, active and queued runs, and the latest models. */
@NullMarked
package io.trainyard.desktop.page.home;

import org.jspecify.annotations.NullMarked;
