/** Keys, codecs and secondary indexes of the fleet's registry. */
@NullMarked
package dev.hedgerow.fleet.registry;

import org.jspecify.annotations.NullMarked;
