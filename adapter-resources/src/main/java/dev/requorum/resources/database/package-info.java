/**
 * Keeps the databases of clusters below their quota. The door is {@link
 * dev.requorum.resources.database.Databases}.
 */
package dev.requorum.resources.database;
