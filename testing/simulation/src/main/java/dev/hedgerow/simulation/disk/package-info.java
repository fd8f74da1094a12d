/**
 * A disk for simulated machines, as an implementation of {@code java.nio.file}. Code that uses
 * paths runs on it unchanged.
 *
 * <p>It gives only the crash consistency of POSIX (Pillai et al., "All File Systems Are Not Created
 * Equal", OSDI 2014). The content of a file is durable after an fsync of the file, its name after
 * an fsync of the directory. After a power failure, the first few unsynced name changes survive in
 * their order. A machine uses the disk through a {@link dev.hedgerow.simulation.disk.Mount}.
 * Several machines can see the same files, like disks that can be attached to any machine.
 */
@NullMarked
package dev.hedgerow.simulation.disk;

import org.jspecify.annotations.NullMarked;
