import EngineAPI

/// The parsed keywords of one `$jsonSchema`.
struct SchemaParts {
  private let context: CommandContext
  private let depth: Int

  var types: Set<BSONType>?
  var properties: [(name: String, schema: JSONSchema)] = []
  var patterns: [(pattern: Pattern, schema: JSONSchema)] = []
  var required: [String] = []
  var dependencies: [(name: String, fields: [String], schema: JSONSchema?)] = []
  var additionalProperties: (Bool, JSONSchema?) = (true, nil)
  var additionalItems: (Bool, JSONSchema?) = (true, nil)
  var items: JSONSchema?
  var itemList: [JSONSchema]?
  var bounds: [JSONSchema.Bound] = []
  var values: [BSONValue]?
  var pattern: Pattern?
  var multipleOf: BSONNumber?
  var isUnique = false
  var all: [JSONSchema] = []
  var any: [JSONSchema] = []
  var one: [JSONSchema] = []
  var not: JSONSchema?

  init(_ document: BSONDocument, _ context: CommandContext, depth: Int) throws(EngineError) {
    self.context = context
    self.depth = depth
    let errors = Options.Errors.custom(noun: "keyword", wrongType: .typeMismatch)
    try context.readOptions(.document(document), of: "$jsonSchema", errors: errors) {
      (options) throws(EngineError) in
      try readTypes(options)
      try readFields(options)
      try readItems(options)
      try readValues(options)
      try readBounds(options)
      all = try list("allOf", options)
      any = try list("anyOf", options)
      one = try list("oneOf", options)
      if let value = options.value("not") { not = try schema(value, "not") }
      // Validation reports include the title and description.
      for name in ["title", "description"] { _ = try options.string(name) }
      for name in ["encrypt", "encryptMetadata"] { try options.refuse(name) }
    }
  }

  private func refuse(_ name: String, _ rule: String) throws(EngineError) {
    try context.refuseUnlessStored(.server(.failedToParse, "$jsonSchema keyword '\(name)' \(rule)"))
  }

  private func schema(_ value: BSONValue, _ name: String) throws(EngineError) -> JSONSchema {
    guard let document = value.document else {
      throw .server(.typeMismatch, "$jsonSchema keyword '\(name)' must be an object")
    }
    return try JSONSchema(document, context, depth: depth + 1)
  }

  private func schemas(_ values: [BSONValue], _ name: String) throws(EngineError) -> [JSONSchema] {
    try values.map { (value) throws(EngineError) in try schema(value, name) }
  }

  private func list(_ name: String, _ options: Options) throws(EngineError) -> [JSONSchema] {
    guard let elements = try options.array(name) else { return [] }
    if elements.isEmpty {
      throw .server(.badValue, "$jsonSchema keyword '\(name)' must be a nonempty array")
    }
    return try schemas(elements, name)
  }

  /// A keyword whose value is a boolean or a schema.
  private func additional(_ name: String, _ options: Options) throws(EngineError)
    -> (Bool, JSONSchema?)
  {
    let value = options.value(name) ?? true
    return value.type == .bool ? (value.isTrue, nil) : (true, try schema(value, name))
  }

  private func checkSet(_ values: [BSONValue], _ name: String) throws(EngineError) {
    guard values.isEmpty || ValueSet(values).values.count < values.count else { return }
    try refuse(name, "must be a nonempty array without duplicates")
  }

  private func names(_ values: [BSONValue], _ name: String) throws(EngineError) -> [String] {
    if values.contains(where: { $0.text == nil }) {
      try context.refuseUnlessStored(
        .server(.typeMismatch, "$jsonSchema keyword '\(name)' must contain only strings"))
    }
    try checkSet(values, name)
    return values.compactMap(\.text)
  }

  private mutating func readTypes(_ options: Options) throws(EngineError) {
    let (json, bson) = (options.value("type"), options.value("bsonType"))
    guard json == nil || bson == nil else {
      throw .server(
        .failedToParse, "Cannot specify both $jsonSchema keywords 'type' and 'bsonType'")
    }
    guard let value = json ?? bson else { return }
    var found: Set<BSONType> = []
    for name in try names(value.array ?? [value], json == nil ? "bsonType" : "type") {
      let alias = json != nil && name == "boolean" ? "bool" : name
      let unknown = EngineError.server(.badValue, "Unknown type name alias: \(name)")
      if name == "number" {
        found.formUnion([.int32, .int64, .double, .decimal128])
      } else if name == "integer" {
        throw .server(.failedToParse, "$jsonSchema type 'integer' is not currently supported.")
      } else if let known = BSONType.named.first(where: { $0.name == alias }) {
        if json != nil, !["object", "array", "string", "boolean", "null"].contains(name) {
          try context.refuseUnlessStored(unknown)
        }
        found.insert(known.type)
      } else {
        throw unknown
      }
    }
    types = found
  }

  private mutating func readFields(_ options: Options) throws(EngineError) {
    for (name, value) in try options.document("properties") ?? [:] {
      properties.append((name, try schema(value, "properties")))
    }
    for (source, value) in try options.document("patternProperties") ?? [:] {
      patterns.append((try Pattern(source, "", context), try schema(value, "patternProperties")))
    }
    if let values = try options.array("required") { required = try names(values, "required") }
    for (name, value) in try options.document("dependencies") ?? [:] {
      if let fields = value.array {
        dependencies.append((name, try names(fields, "dependencies"), nil))
      } else {
        dependencies.append((name, [], try schema(value, "dependencies")))
      }
    }
    additionalProperties = try additional("additionalProperties", options)
  }

  private mutating func readItems(_ options: Options) throws(EngineError) {
    if let value = options.value("items") {
      if let list = value.array {
        itemList = try schemas(list, "items")
      } else {
        items = try schema(value, "items")
      }
    }
    additionalItems = try additional("additionalItems", options)
    isUnique = try flag("uniqueItems", options)
  }

  /// Earlier releases accepted any value as a boolean, so a stored schema may have a number here.
  private func flag(_ name: String, _ options: Options) throws(EngineError) -> Bool {
    try (options.isStored ? options.value(name)?.isTrue : options.bool(name)) ?? false
  }

  private mutating func readValues(_ options: Options) throws(EngineError) {
    values = try options.array("enum")
    if let values { try checkSet(values, "enum") }
    if let source = try options.string("pattern") { pattern = try Pattern(source, "", context) }
    multipleOf = try options.typed("multipleOf", expected: "number", \.number)
    if let multipleOf, !(multipleOf.double > 0) { try refuse("multipleOf", "must be positive") }
  }

  private mutating func readBounds(_ options: Options) throws(EngineError) {
    for (name, exclusive) in [("minimum", "exclusiveMinimum"), ("maximum", "exclusiveMaximum")] {
      let isExclusive = try flag(exclusive, options)
      guard let number = try options.typed(name, expected: "number", \.number) else {
        if options.has(exclusive) { try refuse(exclusive, "requires '\(name)'") }
        continue
      }
      let isMaximum = name == "maximum"
      bounds.append(
        .init(
          kind: isMaximum ? .maximum : .minimum, isMaximum: isMaximum, isExclusive: isExclusive,
          value: number.value))
    }
    let counts: [(String, JSONSchema.Bound.Kind)] = [
      ("Length", .length), ("Items", .items), ("Properties", .properties),
    ]
    for (suffix, kind) in counts {
      for prefix in ["min", "max"] {
        guard let value = options.value(prefix + suffix) else { continue }
        if value.integer ?? -1 < 0 { try refuse(prefix + suffix, "must be a non-negative integer") }
        bounds.append(
          .init(kind: kind, isMaximum: prefix == "max", isExclusive: false, value: value))
      }
    }
  }
}
