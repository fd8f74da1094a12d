/** Events: the streams that clients follow, and the types that webhooks subscribe to. */
@NullMarked
package dev.hedgerow.core.event;

import org.jspecify.annotations.NullMarked;
