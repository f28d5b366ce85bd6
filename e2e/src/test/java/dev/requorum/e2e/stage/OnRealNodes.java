package dev.requorum.e2e.stage;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Scenarios for the real nodes of our own cluster, which run the installed operator too. They are
 * played alone, and never in the local world.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Tag("cluster")
@Tag("real-nodes")
@Isolated("nodes die that the others' pods run on")
public @interface OnRealNodes {}
