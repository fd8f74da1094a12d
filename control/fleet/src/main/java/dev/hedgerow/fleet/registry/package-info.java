/** Keys, codecs and secondary indexes of the fleet's registry, and the manifest on each volume. */
@NullMarked
package dev.hedgerow.fleet.registry;

import org.jspecify.annotations.NullMarked;
