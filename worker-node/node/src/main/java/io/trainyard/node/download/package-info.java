/** Downloads files from the internet: through proxies, with progress, resumption and a check. */
@NullMarked
package io.trainyard.node.download;

import org.jspecify.annotations.NullMarked;
