/// A value with its type, as a family has it: of a document, of a record, of a cell.
///
/// Nothing is text here that is none: bytes stay bytes, and a double may be no number. A renderer
/// makes the text.
public indirect enum Value: Equatable, Sendable {
  case null
  case boolean(Bool)
  case int32(Int32)
  case int64(Int64)
  case double(Double)
  /// Exact, as its digits: `1.50`, `NaN`, `1E+6`.
  case decimal(String)
  case text(String)
  /// - Parameter subtype: BSON's; 0 says nothing about the bytes, 4 that they are a UUID.
  case bytes([UInt8], subtype: UInt8 = 0)
  /// Milliseconds since 1970 in UTC.
  case date(Int64)
  /// Twelve bytes.
  case objectID([UInt8])
  case array([Value])
  case document([Field])
  case special(Special)
  /// A document that is taken apart only for those that look into it.
  case encoded(Encoded)

  /// A name and its value.
  public struct Field: Equatable, Sendable {
    public var name: String
    public var value: Value

    public init(_ name: String, _ value: Value) {
      self.name = name
      self.value = value
    }
  }

  /// A document in the form in which its family keeps it.
  public struct Encoded: Equatable, Sendable {
    public let document: any EncodedDocument

    public init(_ document: any EncodedDocument) { self.document = document }

    public static func == (a: Encoded, b: Encoded) -> Bool {
      a.document.decoded == b.document.decoded
    }
  }

  /// Types that one family has, and that others have no use for.
  public enum Special: Equatable, Sendable {
    case regularExpression(pattern: String, options: String)
    /// Of a replicated operation.
    case timestamp(seconds: UInt32, increment: UInt32)
    case code(String)
    case symbol(String)
    case minKey, maxKey, undefined
  }

  /// The value of a field, nil if this is no document or has no such field.
  public subscript(name: String) -> Value? {
    if case .encoded(let encoded) = self { return encoded.document.decoded[name] }
    guard case .document(let fields) = self else { return nil }
    return fields.first { $0.name == name }?.value
  }
}

/// What a family keeps of a document: enough to write it, without a value for each of its parts.
public protocol EncodedDocument: Sendable {
  /// The document with its fields.
  var decoded: Value { get }
  /// Appends the document as relaxed Extended JSON, with blanks behind `,` and `:`.
  func write(to output: inout [UInt8])
}

extension Value: ExpressibleByDictionaryLiteral, ExpressibleByArrayLiteral,
  ExpressibleByStringLiteral, ExpressibleByIntegerLiteral, ExpressibleByBooleanLiteral,
  ExpressibleByFloatLiteral
{
  public init(dictionaryLiteral elements: (String, Value)...) {
    self = .document(elements.map { Field($0.0, $0.1) })
  }

  public init(arrayLiteral elements: Value...) { self = .array(elements) }

  public init(stringLiteral value: String) { self = .text(value) }

  public init(integerLiteral value: Int64) {
    self = Int32(exactly: value).map { .int32($0) } ?? .int64(value)
  }

  public init(floatLiteral value: Double) { self = .double(value) }

  public init(booleanLiteral value: Bool) { self = .boolean(value) }
}

/// A message or record that was handed over: what is known of it, and what it carries.
public struct Record: Equatable, Sendable {
  /// Topic, offset, key, headers: in the family's own names.
  public var fields: [Value.Field]
  /// What it carries, which nobody but its reader understands; nil if there is nothing.
  public var payload: [UInt8]?

  public init(_ fields: [Value.Field], payload: [UInt8]? = nil) {
    self.fields = fields
    self.payload = payload
  }
}

extension Record {
  package subscript(field name: String) -> Value? { fields.first { $0.name == name }?.value }

  /// The text of a field; empty if there is none.
  package func text(_ name: String) -> String {
    if case .text(let text)? = self[field: name] { text } else { "" }
  }
}

extension Record: ExpressibleByDictionaryLiteral {
  public init(dictionaryLiteral elements: (String, Value)...) {
    self.init(elements.map { Value.Field($0.0, $0.1) })
  }
}

/// An HTTP-like answer.
public struct Response: Equatable, Sendable {
  public static let json = "application/json"

  public var status: Int
  public var contentType: String
  public var body: [UInt8]

  public init(status: Int, contentType: String = json, body: [UInt8]) {
    self.status = status
    self.contentType = contentType
    self.body = body
  }

  public init(status: Int, _ body: JSON) {
    self.init(status: status, body: Array(body.serialized().utf8))
  }

  public var isJSON: Bool { contentType.hasPrefix(Self.json) }
}
