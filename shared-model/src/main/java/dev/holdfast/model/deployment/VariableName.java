package dev.holdfast.model.deployment;

import jakarta.validation.Constraint;
import jakarta.validation.Payload;
import jakarta.validation.ReportAsSingleViolation;
import jakarta.validation.constraints.Pattern;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Requires a valid environment variable name. Shells drop variables with other names. */
@Pattern(regexp = "[A-Za-z_][A-Za-z0-9_]*")
@ReportAsSingleViolation
@Constraint(validatedBy = {})
@Target(ElementType.TYPE_USE)
@Retention(RetentionPolicy.RUNTIME)
public @interface VariableName {

    String message() default "must be a variable name: letters, digits and _, not starting with a digit";

    Class<?>[] groups() default {};

    Class<? extends Payload>[] payload() default {};
}
