/** What stands in the way of a rebuild, and then the plan. Start at {@code Plan}. */
package dev.requorum.core.internal.plan;
