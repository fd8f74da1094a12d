/** The node's tools for agents that start a program and talk to it. */
@NullMarked
package dev.hedgerow.cli.agent;

import org.jspecify.annotations.NullMarked;
