/** What the pages need from a kind of data. Each kind has a package below this one. */
@NullMarked
package io.trainyard.desktop.kind;

import org.jspecify.annotations.NullMarked;
