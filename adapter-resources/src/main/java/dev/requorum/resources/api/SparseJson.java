package dev.requorum.resources.api;

import com.fasterxml.jackson.annotation.JsonInclude;

/** A resource, or a part of one, whose JSON leaves out the fields that are null. */
@JsonInclude(JsonInclude.Include.NON_NULL)
interface SparseJson {}
