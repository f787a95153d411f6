// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format.mapper;

import com.fasterxml.jackson.databind.module.SimpleModule;

/**
 * An empty module of Jackson, whose provider the JVM resolves on the module path wherever it
 * resolves Jackson. The Spring Boot starter needs that, because as an automatic module it cannot
 * require {@code io.quorate.json}.
 */
@SuppressWarnings("serial") // It has no content.
public final class ModuleBinding extends SimpleModule {}
