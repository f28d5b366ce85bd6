package dev.requorum.e2e.year;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Isolated;

/** Scenarios that go through all changes on our own cluster. Only {@code make year} plays them. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Tag("year")
@Tag("real-nodes")
@Isolated("one of them replaces the operator")
public @interface WholeYear {}
