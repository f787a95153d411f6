// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The mark of a new field or record component, which the JSON omits while it is null, 0, false or
 * empty. It means the same as {@link io.quorate.json.OmitIfUnused}.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.FIELD)
public @interface OmitIfUnused {}
