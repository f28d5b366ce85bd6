/**
 * Keeps the databases of clusters below their quota. The door is {@link
 * dev.requorum.operator.database.Databases}.
 */
package dev.requorum.operator.database;
