/** Clusters that get their data from elsewhere: a backup, another etcd, or volumes that exist. */
package dev.requorum.e2e.scenario.data;
