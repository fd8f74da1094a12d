/**
 * What the sessions of Bolt need: addresses as database names, transactions with the rights of
 * REST, and the commands of Cypher, which REST shares.
 */
@NullMarked
package dev.hedgerow.service.session;

import org.jspecify.annotations.NullMarked;
