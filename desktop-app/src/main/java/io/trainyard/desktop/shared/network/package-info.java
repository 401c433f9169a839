/** A network as the master describes it: its previews and its diagram. */
@NullMarked
package io.trainyard.desktop.shared.network;

import org.jspecify.annotations.NullMarked;
