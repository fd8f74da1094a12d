/** Tests of the packaged server as a process, over HTTP and with its command line. */
@NullMarked
package dev.hedgerow.acceptance;

import org.jspecify.annotations.NullMarked;
