/**
 * Work that nobody waits for: actions that users queue and schedule, and webhooks.
 *
 * <p>Webhooks use a transactional outbox: the transaction that causes an event enqueues one
 * operation for each subscriber. Subspace 28:
 *
 * <pre>
 *  (1, tenant, name)    a webhook, JSON, with its URL and key encrypted
 *  (2, tenant, name)    the last announced commit of a webhook that subscribes to commits
 * </pre>
 */
@NullMarked
package dev.hedgerow.automation;

import org.jspecify.annotations.NullMarked;
