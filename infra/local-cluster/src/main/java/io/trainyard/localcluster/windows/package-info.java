/** What Java lacks on Windows: text outside the code page, the console, and facts of processes. */
@NullMarked
package io.trainyard.localcluster.windows;

import org.jspecify.annotations.NullMarked;
