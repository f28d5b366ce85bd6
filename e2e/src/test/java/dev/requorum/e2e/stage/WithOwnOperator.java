package dev.requorum.e2e.stage;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Scenarios that end, alter or cut off the operator. Any site can play them. On a cluster, where
 * one operator serves all scenarios, they are played one at a time; {@code make test} plays them in
 * the local world, where each has an operator of its own.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Tag("cluster")
@Tag("own-operator")
@ResourceLock(providers = SharedOperator.class)
public @interface WithOwnOperator {}
