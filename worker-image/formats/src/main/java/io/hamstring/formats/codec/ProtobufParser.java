package io.hamstring.formats.codec;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.DescriptorProto.ExtensionRange;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Label;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Type;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.squareup.wire.Syntax;
import com.squareup.wire.schema.Field;
import com.squareup.wire.schema.Location;
import com.squareup.wire.schema.ProtoType;
import com.squareup.wire.schema.internal.parser.EnumElement;
import com.squareup.wire.schema.internal.parser.FieldElement;
import com.squareup.wire.schema.internal.parser.MessageElement;
import com.squareup.wire.schema.internal.parser.OptionElement;
import com.squareup.wire.schema.internal.parser.ProtoParser;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import kotlin.ranges.IntRange;

/**
 * Turns the syntax tree of Wire's parser into a descriptor of protobuf-java, which resolves the
 * names of types. It keeps only what reading needs.
 */
record ProtobufParser(boolean isProto3) {

  static FileDescriptorProto parse(String name, String text) {
    var tree = ProtoParser.Companion.parse(Location.get(name), text);
    var parser = new ProtobufParser(tree.getSyntax() == Syntax.PROTO_3);
    var file = FileDescriptorProto.newBuilder().setSyntax(parser.isProto3 ? "proto3" : "proto2");
    if (tree.getPackageName() != null) {
      file.setPackage(tree.getPackageName());
    }
    file.addAllDependency(tree.getImports()).addAllDependency(tree.getWeakImports());
    for (var imported : tree.getPublicImports()) {
      file.addPublicDependency(file.getDependencyCount()).addDependency(imported);
    }
    for (var type : tree.getTypes()) {
      if (type instanceof MessageElement message) {
        file.addMessageType(parser.message(message));
      } else {
        file.addEnumType(enumeration((EnumElement) type));
      }
    }
    return file.build();
  }

  private DescriptorProto message(MessageElement tree) {
    if (!tree.getGroups().isEmpty()
        || tree.getOneOfs().stream().anyMatch(oneOf -> !oneOf.getGroups().isEmpty())) {
      throw new IllegalArgumentException(
          "the message " + tree.getName() + " has a group, which is not supported");
    }
    var message = DescriptorProto.newBuilder().setName(tree.getName());
    if (isSet(tree.getOptions(), "map_entry")) {
      message.getOptionsBuilder().setMapEntry(true);
    }
    for (var declaration : tree.getExtensions()) {
      declaration.getValues().forEach(numbers -> message.addExtensionRange(range(numbers)));
    }
    // Add the declared nested types before the synthetic types of map entries. Records identify
    // their type by its index, so the declared types must keep their positions.
    for (var type : tree.getNestedTypes()) {
      if (type instanceof MessageElement nested) {
        message.addNestedType(message(nested));
      } else {
        message.addEnumType(enumeration((EnumElement) type));
      }
    }
    for (var oneOf : tree.getOneOfs()) {
      for (var field : oneOf.getFields()) {
        message.addField(field(field, message).setOneofIndex(message.getOneofDeclCount()));
      }
      message.addOneofDeclBuilder().setName(oneOf.getName());
    }
    for (var element : tree.getFields()) {
      var field = field(element, message);
      if (isProto3 && element.getLabel() == Field.Label.OPTIONAL) {
        field.setProto3Optional(true).setOneofIndex(message.getOneofDeclCount());
        message.addOneofDeclBuilder().setName("_" + element.getName());
      }
      message.addField(field);
    }
    var fields = new ArrayList<>(message.getFieldList());
    fields.sort(Comparator.comparingInt(FieldDescriptorProto::getNumber));
    return message.clearField().addAllField(fields).build();
  }

  /** Converts a field number or an inclusive range. The end of the result is exclusive. */
  private static ExtensionRange range(Object numbers) {
    var range = numbers instanceof Integer one ? new IntRange(one, one) : (IntRange) numbers;
    return ExtensionRange.newBuilder()
        .setStart(range.getFirst())
        .setEnd(range.getLast() + 1)
        .build();
  }

  private static FieldDescriptorProto.Builder field(
      FieldElement tree, DescriptorProto.Builder message) {
    var type = ProtoType.get(tree.getType());
    if (type.isMap()) {
      var entry = DescriptorProto.newBuilder().setName("_" + tree.getName() + "_entry");
      entry.getOptionsBuilder().setMapEntry(true);
      entry.addField(field("key", 1, type.getKeyType()));
      entry.addField(field("value", 2, type.getValueType()));
      message.addNestedType(entry);
      return field(tree.getName(), tree.getTag(), ProtoType.get(entry.getName()))
          .setLabel(Label.LABEL_REPEATED);
    }
    var field = field(tree.getName(), tree.getTag(), type);
    if (tree.getLabel() == Field.Label.REPEATED) {
      field.setLabel(Label.LABEL_REPEATED);
    } else if (tree.getLabel() == Field.Label.REQUIRED) {
      field.setLabel(Label.LABEL_REQUIRED);
    }
    return tree.getDefaultValue() == null ? field : field.setDefaultValue(tree.getDefaultValue());
  }

  private static FieldDescriptorProto.Builder field(String name, int number, ProtoType type) {
    var field =
        FieldDescriptorProto.newBuilder()
            .setName(name)
            .setNumber(number)
            .setLabel(Label.LABEL_OPTIONAL);
    return type.isScalar()
        ? field.setType(Type.valueOf("TYPE_" + type.toString().toUpperCase(Locale.ROOT)))
        : field.setTypeName(type.toString());
  }

  private static EnumDescriptorProto enumeration(EnumElement tree) {
    var type = EnumDescriptorProto.newBuilder().setName(tree.getName());
    tree.getConstants()
        .forEach(
            value -> type.addValueBuilder().setName(value.getName()).setNumber(value.getTag()));
    return type.build();
  }

  private static boolean isSet(List<OptionElement> options, String name) {
    return options.stream()
        .anyMatch(option -> name.equals(option.getName()) && "true".equals(option.getValue()));
  }
}
