/** Sends single HTTP requests with OkHttp, for the REST client and for downloads. */
@NullMarked
package io.trainyard.system.http;

import org.jspecify.annotations.NullMarked;
