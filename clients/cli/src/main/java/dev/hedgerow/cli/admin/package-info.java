/** Commands for operators: backups, clusters, and the registries of the fleet. */
@NullMarked
package dev.hedgerow.cli.admin;

import org.jspecify.annotations.NullMarked;
