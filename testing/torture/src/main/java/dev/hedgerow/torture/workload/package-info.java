/**
 * The clients of a torture run. A {@link dev.hedgerow.torture.workload.Workload} records and checks
 * a history; its adapters send the requests through one API each.
 */
@NullMarked
package dev.hedgerow.torture.workload;

import org.jspecify.annotations.NullMarked;
