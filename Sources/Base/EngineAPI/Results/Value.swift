/// A typed value in a document, record or cell.
///
/// Values keep their native representation: bytes stay bytes, and a double can be NaN. Renderers
/// convert them to text.
public indirect enum Value: Equatable, Sendable {
  case null
  case boolean(Bool)
  case int32(Int32)
  case int64(Int64)
  case double(Double)
  /// An exact decimal, as text: `1.50`, `NaN`, `1E+6`.
  case decimal(String)
  case text(String)
  /// Binary data.
  /// - Parameter subtype: the BSON subtype, such as 0 for generic data or 4 for a UUID.
  case bytes([UInt8], subtype: UInt8 = 0)
  /// Milliseconds since the Unix epoch, in UTC.
  case date(Int64)
  /// A 12-byte BSON ObjectId.
  case objectID([UInt8])
  case array([Value])
  case document([Field])
  case special(Special)
  /// A document that is decoded only when its fields are accessed.
  case encoded(Encoded)

  /// A name/value pair of a document.
  public struct Field: Equatable, Sendable {
    public var name: String
    public var value: Value

    public init(_ name: String, _ value: Value) {
      self.name = name
      self.value = value
    }
  }

  /// A document in its family's storage encoding.
  public struct Encoded: Equatable, Sendable {
    public let document: any EncodedDocument

    public init(_ document: any EncodedDocument) { self.document = document }

    public static func == (a: Encoded, b: Encoded) -> Bool {
      a.document.decoded == b.document.decoded
    }
  }

  /// Types that are specific to a single family.
  public enum Special: Equatable, Sendable {
    case regularExpression(pattern: String, options: String)
    /// A BSON timestamp, which orders replicated operations.
    case timestamp(seconds: UInt32, increment: UInt32)
    case code(String)
    case symbol(String)
    case minKey, maxKey, undefined
  }

  /// The value of the field `name`, or nil if there is none or this is not a document.
  public subscript(name: String) -> Value? {
    if case .encoded(let encoded) = self { return encoded.document.decoded[name] }
    guard case .document(let fields) = self else { return nil }
    return fields.first { $0.name == name }?.value
  }
}

/// A stored document that can be serialized without building a `Value` for each field.
public protocol EncodedDocument: Sendable {
  /// The fully decoded document.
  var decoded: Value { get }
  /// Appends the document as relaxed Extended JSON, with a space after each `,` and `:`.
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

/// A delivered message or record: its metadata and payload.
public struct Record: Equatable, Sendable {
  /// The metadata, such as topic, offset, key and headers, under the family's native names.
  public var fields: [Value.Field]
  /// The opaque message body; nil if there is none.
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

/// An HTTP-style response.
public struct Response: Equatable, Sendable {
  public static let json = "application/json"

  public var status: Int
  public var contentType: String
  public var body: [UInt8]
  /// The texts of the `Warning` headers.
  public var warnings: [String] = []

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
