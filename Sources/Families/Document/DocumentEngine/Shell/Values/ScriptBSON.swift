import EngineAPI
import JavaScript

/// Converts between script values and BSON.
///
/// | script | BSON |
/// | --- | --- |
/// | whole number within 32 bits | int32 |
/// | other number | double |
/// | `undefined` | null |
/// | date, regular expression, function | date, regex, code |
/// | `Long(…)`, `ObjectId(…)`, … | the corresponding type |
///
/// **Source:** js-bson 6, "serializer" and "deserializer".
extension Shell {
  func bson(_ value: ScriptValue) throws(ScriptError) -> BSONValue {
    switch value {
    case .undefined, .null, .absent: return .null
    case .boolean(let flag): return .bool(flag)
    case .number(let number): return openedDocuments == nil ? Self.number(number) : .double(number)
    case .string(let text):
      guard nesting == 0 || text.utf8.count <= Self.stringSizeBytesMax else { throw tooLarge }
      if nesting > 0 { try noteEncoded(bytes: text.utf8.count) }
      return .string(text)
    case .sharedString(let shared): return try bson(.string(shared.text))
    case .bigInteger(let number):
      guard let whole = number.value.int64 else {
        throw realm.rangeError("a BigInt beyond 64 bits can't be stored")
      }
      return .int64(whole)
    case .symbol: throw realm.typeError("a Symbol can't be stored")
    case .object(let object): return try bson(object)
    }
  }

  @inline(__always)
  static func number(_ number: Double) -> BSONValue {
    if let whole = Int32(exactly: number), !(whole == 0 && number.sign == .minus) {
      return .int32(whole)
    }
    return .double(number)
  }

  private func bson(_ object: ScriptObject) throws(ScriptError) -> BSONValue {
    if let encoded = encoded(object) {
      if nesting > 0 { try noteEncoded(bytes: encoded.withView { $0.sizeBytes }) }
      return encoded.value
    }
    switch object.content {
    case .array:
      try enterNesting()
      defer { nesting -= 1 }
      var elements: [BSONValue] = []
      try noteEncoded(bytes: object.elements.count * MemoryLayout<BSONValue>.stride)
      elements.reserveCapacity(object.elements.count)
      for element in object.elements { elements.append(try bson(element)) }
      return .array(elements)
    case .date(let time): return time.isNaN ? .null : .date(Int64(time))
    case .regularExpression(let expression):
      return .regex(
        pattern: expression.source, options: expression.flags.filter { "imsux".contains($0) })
    case .function(let function): return .javascript(function.source)
    case .host(let host):
      if let scalar = host as? BSONScalar { return scalar.value }
      throw invalidInputError(
        "a \(host.className) can't be stored"
          + (host is CursorObject ? ": use toArray() for its documents" : ""))
    case .wrapper: return try bson(try realm.primitive(of: .object(object), prefers: .none))
    case .set:
      try enterNesting()
      defer { nesting -= 1 }
      var elements: [BSONValue] = []
      for value in try realm.values(of: .object(object)) { elements.append(try bson(value)) }
      return .array(elements)
    default: return .document(try document(object))
    }
  }

  func document(_ object: ScriptObject) throws(ScriptError) -> BSONDocument {
    if let encoded = encoded(object) { return encoded.document }
    var writer = BSONWriter()
    try write(object, to: &writer)
    return writer.finish()
  }

  /// Enters one nesting level, and enforces the depth limit that document readers rely on.
  private func enterNesting() throws(ScriptError) {
    try realm.checkDepth()
    try realm.charge(bytes: 16)
    guard nesting < BSONChecker.depthMax else {
      throw scriptError(
        .server(
          .overflow, "document exceeds maximum nested object depth: \(BSONChecker.depthMax)"))
    }
    if nesting == 0 { encodedSizeBytes = 0 }
    nesting += 1
  }

  /// Four times the maximum document size. A longer string would be copied several times before
  /// being rejected, and a copy cannot be interrupted.
  private static let stringSizeBytesMax = 64 << 20

  private var tooLarge: ScriptError {
    realm.rangeError("the value is too large to be converted to BSON")
  }

  /// Counts bytes of the value that is being converted. A script may refer to one string or array
  /// many times, and each reference becomes a copy.
  @inline(__always)
  private func noteEncoded(bytes count: Int) throws(ScriptError) {
    let before = encodedSizeBytes
    encodedSizeBytes += count
    guard before >> 20 != encodedSizeBytes >> 20 else { return }
    guard encodedSizeBytes < 1 << 30 else { throw tooLarge }
    // Arrays are encoded in one piece at the end, so the budget must cover the total size.
    try realm.charge(bytes: encodedSizeBytes)
  }

  private func write(_ object: ScriptObject, to writer: inout BSONWriter) throws(ScriptError) {
    try enterNesting()
    defer { nesting -= 1 }
    if case .map = object.content {
      for entry in try realm.values(of: .object(object)) {
        let name = try realm.text(of: try realm.get(entry, key: .number(0)))
        try write(name, try realm.get(entry, key: .number(1)), to: &writer)
      }
      return
    }
    try realm.forEachProperty(of: object) { name, value throws(ScriptError) in
      if case .number(let number) = value,
        openedDocuments?[ObjectIdentifier(object)]?.document[name]?.type == .int32
      {
        return writer.append(name, Self.number(number))
      }
      try write(name, value, to: &writer)
    }
  }

  private func write(_ name: String, _ value: ScriptValue, to writer: inout BSONWriter)
    throws(ScriptError)
  {
    try noteEncoded(bytes: name.utf8.count + 8)
    if name.utf8.contains(0) {
      throw realm.throwing(
        EngineError("BSONError", .usage, "key \(name) must not contain null bytes"),
        named: "BSONError")
    }
    if case .object(let object) = value {
      if let encoded = encoded(object) {
        try noteEncoded(bytes: encoded.withView { $0.sizeBytes })
        return encoded.withView { writer.append(name, $0) }
      }
      switch object.content {
      case .plain, .map:
        writer.begin(name, .document)
        try write(object, to: &writer)
        return writer.end()
      default: break
      }
    }
    writer.append(name, try bson(value))
  }

  // MARK: - BSON to script values

  func script(_ value: BSONValue) throws(ScriptError) -> ScriptValue {
    switch value {
    case .document(let document): return .object(try script(document))
    case .array(let elements):
      try realm.checkDepth()
      var values: [ScriptValue] = []
      values.reserveCapacity(elements.count)
      for element in elements { values.append(try script(element)) }
      return .object(try realm.array(values))
    default: return script(scalar: value)
    }
  }

  /// Converts a BSON value that is neither a document nor an array.
  func script(scalar value: BSONValue) -> ScriptValue {
    switch value {
    case .double(let number): return .number(number)
    case .int32(let number): return .number(Double(number))
    case .string(let text): return .string(text)
    case .bool(let flag): return .boolean(flag)
    case .null: return .null
    case .undefined: return .undefined
    case .date(let milliseconds): return .object(realm.date(Double(milliseconds)))
    case .regex(let pattern, let options):
      // A pattern that is not a valid JavaScript regular expression stays a `BSONRegExp`.
      let flags = options.filter { "ims".contains($0) }
      if flags.count == options.count,
        let made = try? realm.regularExpression(pattern, flags: flags)
      {
        return made
      }
      return scalar(value)
    default: return scalar(value)
    }
  }

  /// Wraps a BSON value that has no JavaScript equivalent.
  func scalar(_ value: BSONValue) -> ScriptValue {
    let scalar = BSONScalar(value, isOnServer: openedDocuments != nil)
    return .object(realm.object(of: scalar, prototype: prototype(BSONClass(value.type))))
  }

  // MARK: - Results

  /// Converts a script value to a result; nil for values that exist only in scripts, such as
  /// functions.
  func result(_ value: ScriptValue) throws(ScriptError) -> EngineAPI.Value? {
    guard try isData(value) else { return nil }
    return try bson(value).encodedResult
  }

  /// Whether a value can be stored in a document.
  func isData(_ value: ScriptValue, depth: Int = 0) throws(ScriptError) -> Bool {
    guard case .object(let object) = value else {
      if case .symbol = value { return false }
      if case .bigInteger = value { return false }
      return true
    }
    if object.deferred != nil { return true }
    guard depth < BSONChecker.depthMax else { return false }
    try realm.charge(bytes: 16)
    switch object.content {
    case .array:
      for element in object.elements {
        guard try isData(element, depth: depth + 1) else { return false }
      }
      return true
    case .date(let time): return !time.isNaN
    case .regularExpression: return true
    case .host(let host): return host is BSONScalar
    case .plain:
      guard realm.className(of: object) == "Object" else { return false }
      for name in realm.ownNames(of: object) {
        guard let member = object.ownValue(name), try isData(member, depth: depth + 1) else {
          return false
        }
      }
      return true
    default: return false
    }
  }
}
