import EngineAPI

/// Typed reads. Each returns nil for an absent field; `wrongType` overrides the default error code.
extension Options {
  /// Reads a field with `convert`, which returns nil for a value of the wrong type.
  package func typed<Value>(
    _ name: String, expected: String, wrongType: Code? = nil, _ convert: (BSONValue) -> Value?
  ) throws(EngineError) -> Value? {
    guard let value = value(name) else { return nil }
    if let converted = convert(value) { return converted }
    if isStored || value.isNull && errors.treatsNullAsAbsent { return nil }
    throw errors.wrongType(owner, name, value.type, expected: expected, wrongType)
  }

  /// Accepts only `true` and `false`.
  package func bool(_ name: String, wrongType: Code? = nil) throws(EngineError) -> Bool? {
    try typed(name, expected: "bool", wrongType: wrongType) { $0.type == .bool ? $0.isTrue : nil }
  }

  /// Accepts a boolean or a number, as in `unique: 1`.
  package func flag(_ name: String, wrongType: Code? = nil) throws(EngineError) -> Bool? {
    try typed(name, expected: "bool", wrongType: wrongType) {
      $0.type == .bool || $0.isNumber ? $0.isTrue : nil
    }
  }

  /// Accepts any number, truncated and clamped to 64 bits. NaN is 0.
  package func integer(_ name: String, atLeast minimum: Int = .min, wrongType: Code? = nil)
    throws(EngineError) -> Int?
  {
    let found = try typed(name, expected: "long", wrongType: wrongType) { value in
      value.integer
        ?? value.double.map {
          Int(exactly: $0.rounded(.towardZero)) ?? ($0.isNaN ? 0 : $0 < 0 ? .min : .max)
        }
    }
    if let found, found < minimum {
      throw .server(
        51024, "BSON field '\(name)' value must be >= \(minimum), actual value '\(found)'")
    }
    return found
  }

  /// Accepts a number without a fraction.
  package func wholeNumber(_ name: String, wrongType: Code? = nil) throws(EngineError) -> Int? {
    try typed(name, expected: "long", wrongType: wrongType) { $0.integer }
  }

  package func double(_ name: String, wrongType: Code? = nil) throws(EngineError) -> Double? {
    try typed(name, expected: "double", wrongType: wrongType) { $0.double }
  }

  package func string(_ name: String, wrongType: Code? = nil) throws(EngineError) -> String? {
    try typed(name, expected: "string", wrongType: wrongType) { $0.text }
  }

  package func document(_ name: String, wrongType: Code? = nil) throws(EngineError)
    -> BSONDocument?
  {
    try typed(name, expected: "object", wrongType: wrongType) { $0.document }
  }

  package func array(_ name: String, wrongType: Code? = nil) throws(EngineError) -> [BSONValue]? {
    try typed(name, expected: "array", wrongType: wrongType) { $0.array }
  }

  /// Reads an array whose elements are all documents.
  package func documents(_ name: String, wrongType: Code? = nil) throws(EngineError)
    -> [BSONDocument]?
  {
    guard let elements = try array(name, wrongType: wrongType) else { return nil }
    if !isStored, let index = elements.firstIndex(where: { $0.type != .document }) {
      throw errors.wrongType(
        owner, "\(name).\(index)", elements[index].type, expected: "object", wrongType)
    }
    return elements.compactMap(\.document)
  }

  /// Reads a string that must be one of `choices`.
  package func choice(_ name: String, among choices: [String], invalid: Code = .badValue)
    throws(EngineError) -> String?
  {
    guard let text = try string(name) else { return nil }
    if choices.contains(text) { return text }
    if isStored { return nil }
    throw invalid.error(
      "Enumeration value '\(text)' for field '\(owner).\(name)' is not a valid value.",
      hint: "The valid values are \(choices.joined(separator: ", ")).")
  }

  /// Reads an embedded document of options, named `owner.name` in errors.
  package func nested<Result>(
    _ name: String, errors: Errors? = nil, _ body: (Options) throws(EngineError) -> Result
  ) throws(EngineError) -> Result? {
    guard let document = try document(name) else { return nil }
    return try Options.read(
      document, of: "\(owner).\(name)", errors: errors ?? self.errors, isStored: isStored, body)
  }

  // MARK: - Required fields

  package func required(_ name: String, missing code: Code? = nil) -> BSONValue {
    value(name) ?? missing(name, code, placeholder: .null)
  }

  package func requiredString(_ name: String, missing code: Code? = nil, wrongType: Code? = nil)
    throws(EngineError) -> String
  {
    try string(name, wrongType: wrongType) ?? missing(name, code, placeholder: "")
  }

  package func requiredInteger(_ name: String, missing code: Code? = nil, wrongType: Code? = nil)
    throws(EngineError) -> Int
  {
    try integer(name, wrongType: wrongType) ?? missing(name, code, placeholder: 0)
  }

  package func requiredDocument(_ name: String, missing code: Code? = nil, wrongType: Code? = nil)
    throws(EngineError) -> BSONDocument
  {
    try document(name, wrongType: wrongType) ?? missing(name, code, placeholder: [:])
  }

  package func requiredArray(_ name: String, missing code: Code? = nil, wrongType: Code? = nil)
    throws(EngineError) -> [BSONValue]
  {
    try array(name, wrongType: wrongType) ?? missing(name, code, placeholder: [])
  }

  // MARK: - Ignored and unsupported options

  /// The value type that ``ignoreHint(_:_:)`` requires.
  package enum HintType { case bool, flag, number, string, document, any }

  /// Accepts an option that cannot change a result on one node. `docs/reference/families/doc.md`
  /// lists them.
  package func ignoreHint(_ name: String, _ type: HintType) throws(EngineError) {
    switch type {
    case .bool: _ = try bool(name)
    case .flag: _ = try flag(name)
    case .number: _ = try double(name)
    case .string: _ = try string(name)
    case .document: _ = try document(name)
    case .any: withField(name) { _ in }
    }
  }

  /// Rejects a MongoDB option that Loupe does not support.
  /// - Parameter harmless: a value that is accepted because it matches Loupe's behavior.
  package func refuse(_ name: String, unless harmless: BSONValue? = nil, hint: String? = nil)
    throws(EngineError)
  {
    guard let value = value(name), !value.isNull, value != harmless, !isStored else { return }
    throw .server(
      .commandNotSupported, "the option '\(name)' of \(owner) is not supported", hint: hint)
  }
}
