/** Reads the file of an etcd database. */
package dev.requorum.programs.bolt;
