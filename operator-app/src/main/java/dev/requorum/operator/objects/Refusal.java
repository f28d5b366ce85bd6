package dev.requorum.operator.objects;

import dev.requorum.ports.Reason;

/** Why the manifest is not followed, and what a human can do about it. */
public record Refusal(Reason reason, String why) {}
