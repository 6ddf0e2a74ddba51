import DataFormats
import EngineAPI

/// Parses Extended JSON v1 and v2, and plain JSON.
///
///     var reader = ExtendedJSONReader(text)
///     while let document = try reader.next() { … }      // concatenated, or in an array
///
/// A plain JSON integer becomes the smallest integer type that can hold it.
///
/// **Source:** MongoDB Extended JSON v2 specification; for version 1, the manual's page "MongoDB
/// Extended JSON (v1)".
struct ExtendedJSONReader {
  private var scanner: JSONScanner
  private var depth = 0
  /// Whether the reader is inside a top-level array of documents.
  private var isInList = false

  private let keepsDigits: Bool

  /// - Parameter keepsDigits: reads a number that is too long for a double as a Decimal128.
  init(_ text: [UInt8], keepsDigits: Bool = false) {
    (scanner, self.keepsDigits) = (JSONScanner(text), keepsDigits)
  }

  /// Parses text that contains exactly one value.
  static func value(_ text: String, keepsDigits: Bool = false) throws(EngineError) -> BSONValue {
    var reader = ExtendedJSONReader(Array(text.utf8), keepsDigits: keepsDigits)
    let value = try reader.readValue()
    guard reader.scanner.peek() == nil else {
      throw reader.parseError("unexpected text after the value")
    }
    return value
  }

  /// Returns the next document, or nil at the end of the input.
  mutating func next() throws(EngineError) -> BSONDocument? {
    if scanner.peek() == nil { return nil }
    if !isInList, scanner.skip(UInt8(ascii: "[")) { isInList = true }
    if isInList {
      _ = scanner.skip(UInt8(ascii: ","))
      if scanner.skip(UInt8(ascii: "]")) {
        isInList = false
        return try next()
      }
    }
    guard scanner.peek() == UInt8(ascii: "{") else { throw parseError("expected a document") }
    guard case .document(let document) = try readValue() else {
      throw parseError("expected a document")
    }
    return document
  }

  private func parseError(_ reason: String) -> EngineError {
    .server(.failedToParse, "\(reason), at byte \(scanner.offset) of the JSON text")
  }

  private mutating func readValue() throws(EngineError) -> BSONValue {
    switch scanner.peek() {
    case nil: throw parseError("unexpected end of input")
    case UInt8(ascii: "{"):
      let document = try readDocument()
      return try Self.unwrapped(document) ?? .document(document)
    case UInt8(ascii: "["): return try readArray()
    case UInt8(ascii: "\""): return .string(try readString())
    default: return try readWord()
    }
  }

  private mutating func readWord() throws(EngineError) -> BSONValue {
    if scanner.skip(word: "true") { return .bool(true) }
    if scanner.skip(word: "false") { return .bool(false) }
    if scanner.skip(word: "null") { return .null }
    if scanner.skip(word: "NaN") { return .double(.nan) }
    if scanner.skip(word: "Infinity") { return .double(.infinity) }
    if scanner.skip(word: "-Infinity") { return .double(-.infinity) }
    let range: Range<Int>
    do throws(JSONScanner.ScanError) { range = try scanner.takeNumber() } catch {
      throw parseError("expected a value")
    }
    return Self.number(scanner.text[range], keepsDigits: keepsDigits)
  }

  static func number(_ digits: ArraySlice<UInt8>, keepsDigits: Bool) -> BSONValue {
    let text = String(decoding: digits, as: UTF8.self)
    if let whole = Int(text) { return .integer(whole) }
    let double = Double(text) ?? .nan
    // Whether this is a double printed with up to 17 digits, as many programs do even when fewer
    // would identify it.
    var isPrintedDouble: Bool {
      digits.contains(UInt8(ascii: ".")) && double.isNormal
        && (digits.count <= 18 || DecimalDigits.significant(in: digits).count <= 17)
    }
    guard keepsDigits, !isPrintedDouble, !DecimalDigits.fitsDouble(digits) else {
      return .double(double)
    }
    return Decimal128(text).map { .decimal128($0) } ?? .double(double)
  }

  private mutating func readString() throws(EngineError) -> String {
    do throws(JSONScanner.ScanError) {
      return String(decoding: try scanner.takeString(.lenient), as: UTF8.self)
    } catch { throw parseError("invalid string") }
  }

  private mutating func enter() throws(EngineError) {
    depth += 1
    guard depth <= BSONChecker.depthMax else {
      throw parseError("nested deeper than \(BSONChecker.depthMax)")
    }
  }

  private mutating func readDocument() throws(EngineError) -> BSONDocument {
    try enter()
    defer { depth -= 1 }
    _ = scanner.skip(UInt8(ascii: "{"))
    var writer = BSONWriter()
    if scanner.skip(UInt8(ascii: "}")) { return writer.finish() }
    while true {
      guard scanner.peek() == UInt8(ascii: "\"") else {
        throw parseError("expected a name in quotes")
      }
      let name = try readString()
      guard !name.utf8.contains(0) else { throw parseError("a field name contains a null byte") }
      guard scanner.skip(UInt8(ascii: ":")) else { throw parseError("expected ':'") }
      writer.append(name, try readValue())
      if scanner.skip(UInt8(ascii: "}")) { return writer.finish() }
      guard scanner.skip(UInt8(ascii: ",")) else { throw parseError("expected ',' or '}'") }
    }
  }

  private mutating func readArray() throws(EngineError) -> BSONValue {
    try enter()
    defer { depth -= 1 }
    _ = scanner.skip(UInt8(ascii: "["))
    var elements: [BSONValue] = []
    if scanner.skip(UInt8(ascii: "]")) { return .array(elements) }
    while true {
      elements.append(try readValue())
      if scanner.skip(UInt8(ascii: "]")) { return .array(elements) }
      guard scanner.skip(UInt8(ascii: ",")) else { throw parseError("expected ',' or ']'") }
    }
  }
}

// MARK: - Type wrappers

extension ExtendedJSONReader {
  /// Converts a type wrapper such as `{"$oid": …}` to the value that it represents.
  /// - Returns: nil for an ordinary document.
  /// - Throws: if the document starts like a type wrapper but is malformed.
  static func unwrapped(_ document: BSONDocument) throws(EngineError) -> BSONValue? {
    // A wrapper's first field name is `$` followed by at least one character.
    guard document.sizeBytes > 8, document.bytes[5] == UInt8(ascii: "$") else { return nil }
    let fields = Array(document)
    let (name, value) = fields[0]
    let found: BSONValue?
    switch (name, fields.count) {
    case ("$numberInt", 1): found = value.text.flatMap { Int32($0) }.map { .int32($0) }
    case ("$numberLong", 1):
      found = (value.text.flatMap { Int64($0) } ?? value.integer.map { Int64($0) }).map {
        .int64($0)
      }
    case ("$numberDouble", 1): found = value.text.flatMap(double).map { .double($0) }
    case ("$numberDecimal", 1):
      found = value.text.flatMap { Decimal128($0) }.map { .decimal128($0) }
    case ("$oid", 1): found = value.text.flatMap { ObjectID($0) }.map { .objectID($0) }
    case ("$date", 1): found = date(value)
    case ("$symbol", 1): found = value.text.map { .symbol($0) }
    case ("$undefined", 1): found = .undefined
    case ("$minKey", 1): found = .minKey
    case ("$maxKey", 1): found = .maxKey
    case ("$uuid", 1): found = value.text.flatMap(uuid).map { .binary($0, subtype: 4) }
    case ("$code", 1): found = value.text.map { .javascript($0) }
    default: return try unwrapped(pair: document, name, value)
    }
    guard let found else { throw .server(.failedToParse, "invalid value for '\(name)'") }
    return found
  }

  private static func unwrapped(
    pair document: BSONDocument, _ name: String, _ value: BSONValue
  ) throws(EngineError) -> BSONValue? {
    let inner = value.document
    let found: BSONValue?
    switch name {
    case "$code":
      guard let scope = document["$scope"]?.document else { return nil }
      found = value.text.map { .javascriptWithScope($0, scope: scope) }
    case "$binary":
      let text = inner?["base64"]?.text ?? value.text
      let subtype = inner?["subType"] ?? document["$type"]
      found = binary(text, subtype)
    case "$regularExpression":
      found = regex(inner?["pattern"]?.text, inner?["options"]?.text)
    case "$regex":
      // The v1 form has exactly `$regex` and `$options`, both strings. Anything else is the query
      // operator.
      guard document.count == 2, let options = document["$options"]?.text, let text = value.text
      else { return nil }
      found = regex(text, options)
    case "$timestamp":
      guard let seconds = inner?["t"]?.integer.flatMap({ UInt32(exactly: $0) }),
        let increment = inner?["i"]?.integer.flatMap({ UInt32(exactly: $0) })
      else { return nil }
      found = .timestamp(BSONTimestamp(seconds: seconds, increment: increment))
    case "$dbPointer":
      guard let collection = inner?["$ref"]?.text, case .objectID(let id)? = inner?["$id"] else {
        return nil
      }
      found = .dbPointer(collection: collection, id)
    default: return nil
    }
    guard let found else { throw .server(.failedToParse, "invalid value for '\(name)'") }
    return found
  }

  private static func double(_ text: String) -> Double? {
    switch text {
    case "NaN": .nan
    case "Infinity": .infinity
    case "-Infinity": -.infinity
    default: Double(text)
    }
  }

  private static func date(_ value: BSONValue) -> BSONValue? {
    if let text = value.text { return ISODate.milliseconds(of: text).map { .date($0) } }
    return value.integer.map { .date(Int64($0)) }
  }

  private static func regex(_ pattern: String?, _ options: String?) -> BSONValue? {
    guard let pattern, let options else { return nil }
    return .regex(pattern: pattern, options: String(options.sorted()))
  }

  private static func binary(_ text: String?, _ subtype: BSONValue?) -> BSONValue? {
    guard let bytes = text.flatMap(Base64.bytes) else { return nil }
    let number =
      subtype?.text.flatMap { UInt8($0, radix: 16) }
      ?? subtype?.integer.flatMap { UInt8(exactly: $0) }
    return number.map { .binary(bytes, subtype: $0) }
  }

  /// Parses a UUID such as `6ba7b810-9dad-11d1-80b4-00c04fd430c8` into its 16 bytes.
  static func uuid(_ text: String) -> [UInt8]? { UUIDText.bytes(of: text, hyphens: .anywhere) }
}
