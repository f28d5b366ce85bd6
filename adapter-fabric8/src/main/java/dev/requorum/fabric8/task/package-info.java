/**
 * Builds the pods that run once, and reads their results. Start at {@link
 * dev.requorum.fabric8.task.TaskPod}.
 */
@NullMarked
package dev.requorum.fabric8.task;

import org.jspecify.annotations.NullMarked;
