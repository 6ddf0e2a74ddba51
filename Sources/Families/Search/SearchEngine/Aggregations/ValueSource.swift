import DateTime
import EngineAPI

/// A value that buckets are told apart by.
enum BucketKey: Hashable {
  case int(Int64)
  case double(Double)
  case term([UInt8])

  static func precedes(_ a: BucketKey, _ b: BucketKey) -> Bool {
    switch (a, b) {
    case (.int(let x), .int(let y)): x < y
    case (.double(let x), .double(let y)): x < y
    case (.int(let x), .double(let y)): Double(x) < y
    case (.double(let x), .int(let y)): x < Double(y)
    case (.term(let x), .term(let y)): x.lexicographicallyPrecedes(y)
    case (.term, _): false
    case (_, .term): true
    }
  }
}

/// Where an aggregation's values come from: a field, or a script, with what stands for none.
struct ValueSource {
  private let name: String?
  private let script: Script?
  private let missing: JSON?
  /// The type that an unknown field is taken for.
  private let valueType: String?

  init(_ options: JSON, _ context: SearchContext, kind: String) throws(SearchFault) {
    name = options["field"]?.text
    script = try options["script"].map { (json) throws(SearchFault) in try context.script(json) }
    missing = options["missing"]
    valueType = (options["value_type"] ?? options["valueType"])?.text
    guard name != nil || script != nil else {
      throw .illegalArgument(
        "Required one of fields [field, script], but none were specified. ")
    }
  }

  /// Whether its values are those of a field and nothing else.
  var isPlainField: Bool { script == nil && missing == nil }

  /// A field of an index; for one that nobody knows, what stands for its missing values says which
  /// type it has.
  func field(in index: SearchIndex) throws(SearchFault) -> Field? {
    guard let name else { return nil }
    if let field = index.mapping.field(name) {
      try SortReader.check(field)
      return field
    }
    let type: FieldType? =
      switch valueType ?? "" {
      case "string": .keyword
      case "boolean": .boolean
      case "date": .date
      case "long", "int", "short", "byte": .long
      case "double", "float", "number", "numeric": .double
      case "ip": .ip
      default:
        switch missing {
        case nil: nil
        case .bool?: .boolean
        case .number(let text)?: Int64(text) == nil ? .double : .long
        default: .keyword
        }
      }
    return try type.map { (type) throws(SearchFault) in try Field(name, type, .object([])) }
  }

  /// Calls `body` with each value of each document.
  func forEach(
    _ part: FoundDocuments, _ body: (UInt32, BucketKey) throws(SearchFault) -> Void
  ) throws(SearchFault) {
    let segment = part.reader.segment
    if let script {
      for document in part.documents {
        var variables = DocumentValues.variables(segment, document)
        if let name {
          variables["_value"] = ScriptValue(
            DocumentValues.values(name, segment, document).first ?? .null)
        }
        for value in try script.run(variables).json().list {
          if let key = Self.key(value) { try body(document, key) }
        }
      }
      return
    }
    guard let field = try field(in: part.index) else { return }
    let standard = try missing.map { (value) throws(SearchFault) in
      try Self.key(of: value, field)
    }
    let index = segment.fields[field.name]
    for document in part.documents {
      var isMissing = true
      if let numbers = index?.numbers {
        for value in numbers[document] {
          isMissing = false
          try body(document, Self.key(value, field))
        }
      } else if let index, let ordinals = index.ordinals {
        for ordinal in ordinals[document] {
          isMissing = false
          try body(document, .term(Array(index.terms[Int(ordinal)])))
        }
      }
      if isMissing, let standard { try body(document, standard) }
    }
  }

  /// A date as it is stored, in milliseconds: those of `date_nanos` are finer.
  static func milliseconds(_ stored: Int64, _ field: Field?) -> Int64 {
    field?.type == .dateNanos ? Instant(nanosecondCount: stored).milliseconds : stored
  }

  static func key(_ stored: Int64, _ field: Field) -> BucketKey {
    field.type.isFloating ? .double(field.double(of: stored)) : .int(stored)
  }

  private static func key(_ json: JSON) -> BucketKey? {
    switch json {
    case .number(let text): Int64(text).map { .int($0) } ?? Double(text).map { .double($0) }
    case .bool(let value): .int(value ? 1 : 0)
    case .string(let text): .term(Array(text.utf8))
    default: nil
    }
  }

  static func key(of value: JSON, _ field: Field) throws(SearchFault) -> BucketKey {
    if field.type.isNumeric {
      return key(try ValueReader.number(of: value, for: field), field)
    }
    if case .term(let term) = try ValueReader.value(of: value, for: field) { return .term(term) }
    return .term(Array((value.text ?? "").utf8))
  }

  /// All values as numbers.
  /// - Throws: if they are none.
  func numbers(_ found: [FoundDocuments], _ kind: String) throws(SearchFault) -> [Double] {
    var numbers: [Double] = []
    for part in found {
      if script == nil, let field = try field(in: part.index) {
        guard field.type.isNumeric else {
          throw .illegalArgument(
            "Field [\(field.name)] of type [\(field.type.rawValue)] is not supported for "
              + "aggregation [\(kind)]")
        }
        // The short way: no value is wrapped.
        if missing == nil {
          guard let column = part.reader.segment.fields[field.name]?.numbers else { continue }
          if field.type == .dateNanos {
            column.forEach(of: part.documents) {
              numbers.append(Double(Self.milliseconds($0, field)))
            }
          } else {
            column.forEach(of: part.documents) { numbers.append(field.double(of: $0)) }
          }
          continue
        }
      }
      try forEach(part) { (_, key) throws(SearchFault) in
        switch key {
        case .int(let value): numbers.append(Double(value))
        case .double(let value): numbers.append(value)
        case .term: break
        }
      }
    }
    return numbers
  }

  /// A key as answers show it: itself, and a text where it has another one.
  static func members(
    _ key: BucketKey, _ field: Field?, format: DateFormat? = nil, in zone: TimeZone = .utc
  )
    -> [JSON.Member]
  {
    switch key {
    case .double(let value): return [.init("key", .double(value))]
    case .term(let bytes):
      guard let field else {
        return [.init("key", .string(String(decoding: bytes, as: UTF8.self)))]
      }
      return [.init("key", DocumentValues.json(ofTerm: bytes, field))]
    case .int(let value):
      switch field?.type {
      case .boolean?:
        return [.init("key", .int(value)), .init("key_as_string", value == 0 ? "false" : "true")]
      case .date?, .dateNanos?:
        guard let field else { break }
        let milliseconds = milliseconds(value, field)
        let text = (format ?? field.format).text(Instant(milliseconds: milliseconds), in: zone)
        return [.init("key", .int(milliseconds)), .init("key_as_string", .string(text))]
      default: break
      }
      return [.init("key", .int(value))]
    }
  }
}
