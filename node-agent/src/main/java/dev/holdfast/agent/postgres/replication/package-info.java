/** Promotes the server, attaches it as a standby and checks its durability settings. */
@NullMarked
package dev.holdfast.agent.postgres.replication;

import org.jspecify.annotations.NullMarked;
