// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The mark of a new field or record component, which {@link JsonCodec} omits while it is null, 0,
 * false or empty. The bytes are then those of the release without the field. A retry with an
 * idempotency key needs that, because it must have the bytes of the first attempt.
 *
 * <p>An omitted field is read like a field that the earlier release did not have. So an empty list
 * comes back as null, unless the constructor or the initializer of the field makes it empty.
 *
 * <p>Add the annotation together with the field, and keep it. Adding it to an existing field
 * changes the bytes of commands, so a retry with an idempotency key could be refused. The field
 * must start unused, so the codec refuses {@code @OmitIfUnused int tries = 3}. An omitted field is
 * read like a missing one, so an {@code Integer} that was 0 comes back as null. In a state, that
 * difference makes the snapshot fail. So prefer primitives there, and let each other field use only
 * one of null, 0 and empty to mean "unused".
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.FIELD)
public @interface OmitIfUnused {}
