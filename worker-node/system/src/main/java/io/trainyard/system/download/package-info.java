/**
 * Downloads files from the internet: through proxies, with progress, resumption and a check. Nodes
 * and the local cluster both use it.
 */
@NullMarked
package io.trainyard.system.download;

import org.jspecify.annotations.NullMarked;
