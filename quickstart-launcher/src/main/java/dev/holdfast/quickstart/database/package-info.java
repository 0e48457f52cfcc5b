/** The quickstart's sample database: three PostgreSQL nodes with their agents, and a client that writes to it. */
@NullMarked
package dev.holdfast.quickstart.database;

import org.jspecify.annotations.NullMarked;
