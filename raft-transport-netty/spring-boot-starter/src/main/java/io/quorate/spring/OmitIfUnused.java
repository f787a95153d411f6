// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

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
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.FIELD)
public @interface OmitIfUnused {}
