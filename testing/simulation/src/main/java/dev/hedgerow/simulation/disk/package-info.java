/**
 * A disk for simulated machines, as an implementation of {@code java.nio.file}. Code that uses
 * paths runs on it unchanged.
 *
 * <p>It gives only the guarantees of a real disk. The content of a file is durable after a sync of
 * the file, its name after a sync of the folder. After a power failure, the first few unsynced name
 * changes survive in their order. A machine uses the disk through a {@link
 * dev.hedgerow.simulation.disk.Mount}. Several machines can see the same files, like disks that can
 * be attached to any machine.
 */
@NullMarked
package dev.hedgerow.simulation.disk;

import org.jspecify.annotations.NullMarked;
