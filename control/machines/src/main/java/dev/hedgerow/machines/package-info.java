/**
 * Runs cells of one server on volumes that outlive their machines. The volume has the server's
 * whole data directory.
 *
 * <p>The {@link dev.hedgerow.machines.Provider} is the only record of which machine has which
 * volume, so no row can disagree with it. The control cell changes that with the operations of
 * {@link dev.hedgerow.machines.Machines}. A machine sees only the provider: its {@link
 * dev.hedgerow.machines.VolumeHost} waits for a volume and mounts it. So a spare has no store and
 * no credential of the fleet.
 */
@NullMarked
package dev.hedgerow.machines;

import org.jspecify.annotations.NullMarked;
