/** The roles, databases and access rules that a PostgreSQL cluster declares. */
@NullMarked
package dev.holdfast.model.objects;

import org.jspecify.annotations.NullMarked;
