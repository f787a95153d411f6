// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format.mapper;

import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import io.quorate.json.Since;
import io.quorate.json.format.StoredJson;
import io.quorate.json.format.VersionMarks;
import java.util.List;

/** The modules of Jackson for JSON that is never stored; see {@link StoredJson#with}. */
@SuppressWarnings("serial")
public final class Variants {
  private Variants() {}

  /** Writes no field that a later version has added. */
  public static SimpleModule withoutFieldsAfter(int version) {
    return new SimpleModule("earlier").setSerializerModifier(new BeanSerializerModifier() {
      @Override
      public List<BeanPropertyWriter> changeProperties(
          SerializationConfig config, BeanDescription bean, List<BeanPropertyWriter> fields) {
        fields.removeIf(field -> VersionMarks.isAfter(field.getAnnotation(Since.class), version));
        return fields;
      }
    });
  }
}
