/**
 * An optional module with the provider {@code aws}: EC2 instances as machines, and EBS volumes with
 * ext4 as their disks.
 */
@NullMarked
package dev.hedgerow.ec2;

import org.jspecify.annotations.NullMarked;
