package dev.holdfast.model.id;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks the components that identify a record within a stored document. If one of them changes, the record was replaced
 * rather than modified, and does not inherit the fields that a later version of Holdfast stored in it (ADR 59).
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface Identity {}
