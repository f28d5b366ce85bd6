/**
 * The programs that run in a pod and work on data. They never talk to Kubernetes. Start at {@link
 * dev.requorum.programs.PodPrograms}.
 */
package dev.requorum.programs;
