package dev.holdfast.platform.access;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a handler that limits its effect and its response with {@link ClusterAccess}. A caller whose scope is limited to
 * some clusters can use no other handler, unless its path names one of them.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface ChecksClusterAccess {}
