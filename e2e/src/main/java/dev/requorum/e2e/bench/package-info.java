/** The programs of {@code make bench}: {@link Bench}, {@link BackupBench}, {@link ClusterBench}. */
package dev.requorum.e2e.bench;
